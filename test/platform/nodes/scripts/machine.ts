import { spawnSync } from 'node:child_process'
import {
  chmodSync,
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { afterAll } from '@jest/globals'
import type { Script } from '../../../../src/platform/nodes/node-runner.ts'
import { commandLine } from '../../../../src/platform/nodes/script.ts'

const homes: string[] = []
afterAll(() => {
  for (const home of homes) rmSync(home, { recursive: true, force: true })
})

const KEPT = ['/etc/rancher', '/var/lib', '/var/log', '/usr/local', '/dev/shm']
const HIDDEN = ['/etc/cni', '/opt/cni', '/run/cilium', '/run/k3s', '/run/containerd', '/run/netns']

// Scripts write to the real paths of RKE2. Separate mount and network namespaces protect this machine, and the files are kept in a
// directory, so that a script can run a second time.
const ENTER = `
set -e
home=$1
shift
mount -t tmpfs tmpfs /mnt
mkdir -p /mnt/upper/rancher /mnt/work
mount --all --fstab "$home/fstab"
# mount skips a line that it can't parse, and succeeds.
for place in ${KEPT.join(' ')}; do [ $place -ef "$home/disk$place" ]; done
[ -z "$WITHOUT" ] || for bin in bin sbin; do
  mkdir /mnt/$bin /mnt/$bin-work
  mount -t overlay overlay -o lowerdir=/usr/$bin,upperdir=/mnt/$bin,workdir=/mnt/$bin-work /usr/$bin
  (cd /usr/$bin; rm -f $WITHOUT)
done
ip -batch - <<END
link set lo up
address add 169.254.169.254/32 dev lo
END
exec "$@"
`

/** One table for all mounts, because a process for each would take longer than most scripts. */
function prepareMounts(home: string): void {
  for (const place of KEPT) mkdirSync(join(home, 'disk', place), { recursive: true })
  const mounts = [
    'machine /etc overlay lowerdir=/etc,upperdir=/mnt/upper,workdir=/mnt/work',
    ...KEPT.map((place) => `${home.replaceAll(' ', '\\040')}/disk${place} ${place} none bind`),
    ...HIDDEN.filter(existsSync).map((place) => `machine ${place} tmpfs defaults`),
  ]
  writeFileSync(join(home, 'fstab'), `${mounts.join('\n')}\n`)
}

/** What a machine with Red Hat's packages lacks. */
export const DEBIAN_ONLY = ['apt-get', 'dpkg']

/** A machine in a directory. `fakes` are bash programs that replace commands, and `without` are commands that it doesn't have. */
export function createMachine(fakes: Readonly<Record<string, string>> = {}, without: readonly string[] = []) {
  const home = mkdtempSync(join(tmpdir(), 'machine-'))
  homes.push(home)
  mkdirSync(join(home, 'bin'))
  prepareMounts(home)
  for (const [name, body] of Object.entries(fakes)) {
    const file = join(home, 'bin', name)
    writeFileSync(file, `#!/bin/bash\n${body}\n`)
    chmodSync(file, 0o755)
  }
  const env = {
    PATH: `${home}/bin:/usr/bin:/bin:/usr/sbin:/sbin`,
    AWS_SSM_INSTANCE_ID: 'i-0aaaaaaaaaaaaaaaa',
    AWS_SSM_REGION_NAME: 'eu-west-1',
    /** The directory for the state of the fakes. */
    FAKE: home,
    WITHOUT: without.join(' '),
  }
  const enter = (command: readonly string[]) =>
    spawnSync('unshare', ['--mount', '--net', '--map-root-user', 'sh', '-c', ENTER, 'sh', home, ...command], {
      env,
      encoding: 'utf8',
      // With a socket for its input, bash takes itself for a remote shell and reads the host's ~/.bashrc.
      stdio: ['ignore', 'pipe', 'pipe'],
      // Jest can't end a synchronous call that hangs.
      timeout: 300_000,
    })
  return {
    home,
    enter,
    /** Runs a script like the SSM agent on Ubuntu: with dash, and only the command line. */
    run(script: Script<unknown>) {
      const { status, stdout, stderr } = enter(['/bin/sh', '-c', commandLine(script)])
      return { code: status, stdout, stderr, answer: answerIn(stdout) }
    },
    /** A copy of a file of the repository. Under sudo, a machine can't read the user's home: root has no rights over it in a user namespace. */
    copy(file: string) {
      const copied = join(home, basename(file))
      copyFileSync(file, copied)
      return copied
    },
    disk: (path: string) => join(home, 'disk', path),
    read: (path: string) => readFileSync(join(home, 'disk', path), 'utf8'),
    has: (path: string) => existsSync(join(home, 'disk', path)),
    /** The calls of the fakes, one per line. */
    calls: () => (existsSync(join(home, 'calls')) ? readFileSync(join(home, 'calls'), 'utf8') : ''),
    writeState: (name: string, text: string) => writeFileSync(join(home, name), text),
  }
}

export function answerIn(stdout: string): unknown {
  try {
    return JSON.parse(stdout.trimEnd().split('\n').at(-1) ?? '')
  } catch {
    return undefined
  }
}

/**
 * The part of systemd that the scripts use. The file `state` has the ActiveState, `sub` the SubState, and `restarts` the counter. `next` is the
 * ActiveState after the SubState was read twice.
 */
export const FAKE_SYSTEMCTL = `
echo "systemctl $*" >>"$FAKE/calls"
case "$1" in
  is-active) cat "$FAKE/state" 2>/dev/null || echo inactive; grep -q '^active' "$FAKE/state" 2>/dev/null ;;
  show)
    restarts=$(cat "$FAKE/restarts" 2>/dev/null || echo 0)
    case "$*" in
      *SubState*)
        cat "$FAKE/sub" 2>/dev/null || echo dead
        if [ -e "$FAKE/asked" ] && [ -e "$FAKE/next" ]; then
          mv "$FAKE/next" "$FAKE/state"
          echo running >"$FAKE/sub"
          echo "now $(cat "$FAKE/state")" >>"$FAKE/calls"
        fi
        touch "$FAKE/asked" ;;
      *MainPID*) echo 4711 ;;
      *--value*) echo "$restarts" ;;
      *) printf 'ActiveState=%s\\nNRestarts=%s\\n' "$(cat "$FAKE/state" 2>/dev/null || echo inactive)" "$restarts" ;;
    esac ;;
  reset-failed) echo 0 >"$FAKE/restarts" ;;
  stop) if [ -e "$FAKE/state" ]; then echo inactive >"$FAKE/state"; fi ;;
  start | restart) echo activating >"$FAKE/state" ;;
esac`
