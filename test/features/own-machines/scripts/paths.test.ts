import { execFileSync } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { gunzipSync } from 'node:zlib'
import { beforeAll, describe, expect, test } from '@jest/globals'
import { checkMachine, restoreMachine } from '../../../../src/features/own-machines/machine-scripts.ts'
import { defineScript } from '../../../../src/platform/nodes/define-script.ts'
import type { Script } from '../../../../src/platform/nodes/node-runner.ts'
import { commandLine } from '../../../../src/platform/nodes/script.ts'
import { installRke2 } from '../../../../src/platform/nodes/scripts.ts'
import { execCommand } from '../../../../src/platform/nodes/user-scripts.ts'
import { answerIn, createMachine, FAKE_SYSTEMCTL } from '../../../platform/nodes/scripts/machine.ts'
import { withPythonSetUp } from '../../../platform/nodes/scripts/virtual-clock.ts'

const DATA = '/var/lib/rancher/rke2'
const mirror = createMachine().home
const install = installRke2({ version: 'v1.35.4+rke2r1', artifactsUrl: `file://${mirror}` })

beforeAll(() => {
  const pack = `mkdir -p tree/bin tree/share/rke2 tree/lib/systemd/system
    echo '#!/bin/sh' | tee tree/bin/rke2 >tree/bin/rke2-killall.sh
    chmod +x tree/bin/*
    echo 'ExecStart=/usr/local/bin/rke2' | tee tree/lib/systemd/system/rke2-{server,agent}.service
    tar -czf rke2.linux-$0.tar.gz -C tree .
    touch rke2-images-{core,cilium}.linux-$0.tar.zst
    sha256sum rke2* >sha256sum-$0.txt`
  execFileSync('bash', ['-ec', pack, process.arch === 'arm64' ? 'arm64' : 'amd64'], { cwd: mirror })
})

// Every disk is in memory, so that nothing depends on the host's.
const DISKS = `
export AWS_SSM_INSTANCE_ID=mi-1
disk() { mkdir -p "$1"; mount -t tmpfs -o "size=4g,mode=755,\${2:-rw}" disk "$1"; }
fill() { disk "$1" size=2m; cat /dev/zero >"$1/big" 2>/dev/null || true; }
for place in /var/lib /var/log /var/tmp /usr/local /opt /run; do disk $place; done`

/** Runs shell commands and scripts in one boot of a machine. Returns what each has printed. */
function onMachine(setUp: string, ...steps: (string | Script<unknown>)[]): string[] {
  const machine = createMachine({ systemctl: FAKE_SYSTEMCTL, 'systemd-run': 'true' })
  for (const [index, step] of steps.entries())
    machine.writeState(`step-${index}`, typeof step === 'string' ? step : commandLine(step))
  const run = 'for step in "$FAKE"/step-*; do bash -c "$(cat "$step")" || true; echo ---; done'
  const { stdout, stderr } = machine.enter(['bash', '-ec', `${DISKS}\n${setUp}\n${run}`])
  expect(stderr).toBe('')
  return stdout.split('---\n').map((output) => output.trim())
}

const check = (setUp: string, role: 'server' | 'balancer' = 'server') =>
  checkMachine(role).answer.parse(answerIn(onMachine(setUp, checkMachine(role))[0] ?? ''))

describe('the check of a machine', () => {
  test.each([
    ['disk /opt noexec', '/opt/cni/bin', 'noexec', '/opt'],
    ['disk /var/lib noexec', `${DATA}/data`, 'noexec', '/var/lib'],
    ['disk /var/lib ro', '/var/lib/rke2-action', 'read-only', '/var/lib'],
    ['fill /var/log', '/var/log/pods', 'full', '/var/log'],
    ['fill /var/lib/rancher', `${DATA}/server/db/etcd`, 'full', '/var/lib/rancher'],
    ['disk /var/lib/kubelet nr_inodes=1', '/var/lib/kubelet', 'no-inodes', '/var/lib/kubelet'],
    ['ln -s /gone /var/lib/rancher', `${DATA}/data`, 'dangling-link', '/var/lib/rancher'],
    ['touch /opt/cni', '/opt/cni/bin', 'not-a-directory', '/opt/cni'],
    ['mkdir -p -m 555 /opt/cni/bin', '/opt/cni/bin', 'not-roots', '/opt/cni/bin'],
    ['disk /usr/local ro; disk /opt/rke2 ro', '/usr/local/bin', 'read-only', '/usr/local'],
    [
      'disk /var/lib/kubelet size=30m; fallocate -l 29m /var/lib/kubelet/big',
      '/var/lib/kubelet',
      'evicts',
      '/var/lib/kubelet',
    ],
  ])('after %s, %s is unusable: %s', (setUp, path, kind, place) => {
    expect(check(setUp).unusablePaths).toContainEqual(expect.objectContaining({ path, kind, place }))
  })

  test('a load balancer needs only the paths of our scripts', () => {
    expect(check('disk /opt ro; fill /var/log', 'balancer').unusablePaths).toEqual([])
    expect(check('fill /var/lib/rke2-action', 'balancer').unusablePaths).toMatchObject([
      { kind: 'full', path: '/var/lib/rke2-action' },
      { kind: 'full', path: '/var/lib/rke2-action/balancer' },
    ])
  })

  test('an unusual but healthy machine passes, and gets no file but our own', () => {
    const setUp = `disk /usr/local ro; disk /run noexec; disk /var/log noexec; mkdir -p /etc/cni/net.d
      disk /var/lib/data; ln -s data /var/lib/rancher
      for place in /var/lib/kubelet ${DATA}/server/db; do disk $place; mkdir $place/lost+found; done`
    const list = 'find /var/{lib,log,tmp} /opt /run /etc/{cni,systemd} ! -path "*/rke2-action*" | sort'
    const [before, facts = '', after] = onMachine(setUp, list, checkMachine('server'), list)
    expect(answerIn(facts)).toMatchObject({ unusablePaths: [], others: [], syncMs: expect.any(Number) })
    expect(after).toBe(before)
  })

  test('a node of the cluster is not refused for a disk that has filled up', () => {
    const [, , facts = ''] = onMachine('', install, 'mount -o remount,ro /var/log', checkMachine('server'))
    expect(answerIn(facts)).toMatchObject({ unusablePaths: [] })
  })
})

describe('installation and teardown', () => {
  const CLEAN = '{"left":[],"notes":[]}'
  const UNIT = 'grep -h ^ExecStart= /etc/systemd/system/rke2-server.service'
  const PROGRAMS = 'find /opt /usr/local /etc/systemd/system -name "rke2*"'

  test.each(['disk /usr/local ro', 'disk /usr/local noexec', 'touch /usr/local/lib'])(
    'after %s, RKE2 is in /opt/rke2',
    (setUp) => {
      const [, unit, restored, programs] = onMachine(setUp, install, UNIT, restoreMachine(), PROGRAMS)
      expect(unit).toBe('ExecStart=/opt/rke2/bin/rke2')
      expect(restored).toBe(CLEAN)
      expect(programs).toBe('')
    },
  )

  test('the units of a /usr/local that is mounted late are where systemd finds them at boot', () => {
    const [, unit] = onMachine('echo "/dev/sdb /usr/local ext4 defaults" >/etc/fstab', install, UNIT)
    expect(unit).toBe('ExecStart=/usr/local/bin/rke2')
  })

  test('the links and modes in /usr/local stay', () => {
    const setUp = 'mkdir /opt/bin; ln -s /opt/bin /usr/local/bin; mkdir -m 2775 /usr/local/share'
    const [, seen] = onMachine(setUp, install, 'ls /opt/bin/rke2; stat -c %a /usr/local/share')
    expect(seen).toBe('/opt/bin/rke2\n2775')
  })

  test('disks and links for the data are emptied, and stay', () => {
    const setUp = `for place in /var/lib/kubelet ${DATA} ${DATA}/server/db; do disk $place; mkdir $place/lost+found; done
      mkdir /opt/images ${DATA}/agent; ln -s /opt/images ${DATA}/agent/containerd`
    const write = `touch /var/lib/kubelet/state ${DATA}/server/{token,db/data} /opt/images/layer`
    const list = `find -L /var/lib/kubelet ${DATA} -mindepth 1 -printf '%P\\n' | sort | paste -sd ' '`
    const [, , restored, files] = onMachine(setUp, install, write, restoreMachine(), list)
    expect(restored).toBe(CLEAN)
    expect(files).toBe('agent agent/containerd lost+found lost+found server server/db server/db/lost+found')
  })

  test.each([
    [`disk ${DATA}/server/db/snapshots`, `${DATA}/server/db/snapshots`],
    ['mkdir -p /opt/data/photos; ln -s /opt/data /var/lib/kubelet', '/var/lib/kubelet/photos'],
  ])('after %s, what is in %s may be the owner’s, and stays', (setUp, path) => {
    const [, , restored = '', files] = onMachine(
      setUp,
      install,
      `touch ${path}/a`,
      restoreMachine(),
      `ls ${path}`,
    )
    expect(answerIn(restored)).toEqual({ left: [], notes: [expect.stringContaining(`${path} stays`)] })
    expect(files).toBe('a')
  })

  test('volumes below a linked /var/lib/kubelet are unmounted, and keep their data', () => {
    const setUp = 'mkdir /opt/kubelet /opt/shop; touch /opt/shop/orders; ln -s /opt/kubelet /var/lib/kubelet'
    const mount = 'mkdir -p /opt/kubelet/pods/a; mount --bind /opt/shop /opt/kubelet/pods/a'
    const [, , restored, files] = onMachine(setUp, install, mount, restoreMachine(), 'find /opt/*/ -type f')
    expect(restored).toBe(CLEAN)
    expect(files).toBe('/opt/shop/orders')
  })

  test('a teardown needs no free inode', () => {
    const fill =
      'cd /var/lib; for name in {1..100}; do touch $name 2>/dev/null; done; mount -o remount,ro /var/log'
    const [, , restored] = onMachine('disk /var/lib nr_inodes=100', install, fill, restoreMachine())
    expect(restored).toBe(CLEAN)
  })
})

describe('on a full disk', () => {
  const request = (script: string) => ({
    id: randomUUID(),
    arguments: ['bash', '-c', script],
    timeoutSeconds: 60,
    outputBytes: 1000,
  })
  const resultIn = (output = '') =>
    JSON.parse(gunzipSync(Buffer.from(answerIn(output).part, 'base64')).toString())
  const script = (body: string) => defineScript({ ...install, body })

  test.each(['fill /var/log', 'disk /var/log nr_inodes=1', 'disk /var/log ro'])(
    'after %s, a script runs, and says why it fails',
    (setUp) => {
      expect(onMachine(setUp, script('seq 9999; fail no luck'))[0]).toMatch(/9999\nno luck$/)
    },
  )

  test('a script says so if its log has filled up', () => {
    const [output] = onMachine('disk /var/log size=1m', script('cat /dev/zero >/var/log/big'))
    expect(output).toMatch(/cannot write \/var\/log\/rke2-action.log: No space left on device$/)
  })

  test('temporary files go elsewhere', () => {
    const [output] = onMachine('fill /opt/tmp; export TMPDIR=/opt/tmp', script('mktemp >&3'))
    expect(output).toMatch(/^\/var\/tmp\//)
  })

  test('a command can free the disk, and then doesn’t run again', () => {
    const exec = execCommand(request('rm /var/lib/big && echo freed'), 0)
    const [first, second] = onMachine('fill /var/lib', exec, exec)
    expect(resultIn(first)).toMatchObject({ code: 0, stdout: 'freed\n' })
    expect(resultIn(second)).toEqual(resultIn(first))
  })

  test('a command that fills the disk has a result', () => {
    const exec = execCommand(request('cat /dev/zero >/var/lib/big'), 0)
    expect(resultIn(onMachine('disk /var/lib size=2m', exec)[0])).toMatchObject({ ending: 'exited', code: 1 })
  })

  const resentAtUptime = (seconds: number) => {
    const exec = execCommand(request('true'), 0)
    const clock = `import time\nreal = time.monotonic\nstart = real()\ntime.monotonic = lambda: real() - start + ${seconds}`
    return withPythonSetUp({ ...exec, settings: { ...exec.settings, RESENT: 'true' } }, clock)
  }

  test.each([
    ['is sent again after a reboot', resentAtUptime(90), 'lost'],
    ['has been running', execCommand({ ...request('true'), hasStarted: true }, 0), 'lost'],
    ['is sent again without a reboot', resentAtUptime(9000), 'exited'],
  ])('a command that has left no trace, and %s', (_, exec, ending) => {
    expect(resultIn(onMachine('', exec)[0])).toMatchObject({ ending })
  })
})
