import { execFileSync } from 'node:child_process'
import { resolve } from 'node:path'
import { expect, test } from '@jest/globals'
import { startTimeOf } from '../../../../src/runtime/start-time.ts'

const SCRIPT = resolve('local-cloud/src/host/launcher/scripts/host-resources.sh')
const LIMIT = '/proc/sys/fs/inotify/max_user_instances'
const CLOUD = `bash ${SCRIPT} run cloud-${process.pid}-${startTimeOf(process.pid)} --`

/** With its own mounts and processes, so that neither a running cloud's records nor the host's sysctls are changed. */
const onHost = (script: string) =>
  execFileSync(
    'unshare',
    [
      ...['--mount', '--pid', '--fork', '--mount-proc', 'bash', '-ec'],
      `mount -n -t tmpfs run /run; mount -n -t tmpfs sys /proc/sys; mkdir -p /proc/sys/fs/inotify; echo 3 >${LIMIT}\n${script}`,
    ],
    { encoding: 'utf8' },
  ).trim()

test('a module that was loaded during the run stays, though the kernel counts no user', () => {
  const fakes = `mkdir /run/bin; PATH=/run/bin:$PATH; echo Module >/run/loaded
    printf '#!/bin/sh\\ncat /run/loaded' >/run/bin/lsmod
    printf '#!/bin/sh\\nsed -i "/^$1 /d" /run/loaded' | tee /run/bin/rmmod >/run/bin/modprobe; chmod +x /run/bin/*`
  expect(onHost(`${fakes}\n${CLOUD} sh -c 'echo veth 1 0 >>/run/loaded'; lsmod`)).toContain('veth')
})

test('the limit of inotify is raised for the run, and restored even if nobody reads the output any more', () => {
  const closedPipe = `mkfifo /run/pipe; exec 3<>/run/pipe 4>/run/pipe 3<&-`
  const script = `${closedPipe}; ${CLOUD} cp ${LIMIT} /run/during >&4 2>&4; cat /run/during ${LIMIT}; ls /run`
  expect(onHost(script).split('\n')).toEqual(['1024', '3', 'during', 'pipe'])
})

test('a limit that somebody has set since stays', () => {
  expect(onHost(`${CLOUD} sh -c 'echo 512 >${LIMIT}'; cat ${LIMIT}`)).toBe('512')
})

test('the raised limit stays if a program needs it by now', () => {
  const watcher = `import ctypes, os, time
[ctypes.CDLL(None).inotify_init() for _ in range(4)]
os.fork() or time.sleep(300)`
  expect(onHost(`${CLOUD} python3 -c '${watcher}' >/dev/null; cat ${LIMIT}`)).toBe('1024')
})
