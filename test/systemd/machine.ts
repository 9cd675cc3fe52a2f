import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { text } from 'node:stream/consumers'
import { installAgent } from '../../local-cloud/src/machines/agent/install-agent.ts'
import type { CgroupHierarchy } from '../../local-cloud/src/machines/cgroup-plan.ts'
import { createMachineCgroups, removeMachineCgroups } from '../../local-cloud/src/machines/cgroups.ts'
import { canRaiseLimits, containerSettings } from '../../local-cloud/src/machines/container-settings.ts'
import { inCgroups, SYSTEM_PATH } from '../../local-cloud/src/machines/enter.ts'
import { eventually } from '../vm/guest.ts'

export const BRIDGE = 'site'
export const GATEWAY = '192.168.77.1'

export interface MachineOptions {
  name: string
  address: string
  /** Where its disk will be. */
  root: string
  /** Command prefix that runs a program in the network with the bridge. */
  enter: readonly string[]
  cgroups: readonly CgroupHierarchy[]
  region: string
}

const SCRIPTS = resolve('local-cloud/src/machines/scripts')
const WITHHELD = 'CAP_SYS_RAWIO,CAP_SYS_TIME,CAP_SYS_BOOT,CAP_MAC_ADMIN,CAP_MAC_OVERRIDE'

/** The check of own machines refuses cgroup v1, and finds it by this answer. The kubelet accepts it here, with a drop-in. */
const STAT = '#!/bin/sh\n[ "$*" != "-fc %T /sys/fs/cgroup" ] || exec echo cgroupfs\nexec /usr/bin/stat "$@"\n'

/** What a host with cgroup v1, or without CAP_SYS_RESOURCE, needs. RKE2's directory must be empty until RKE2 starts. */
function filesForHost(cgroups: readonly CgroupHierarchy[]): Record<string, string> {
  const settings = containerSettings(cgroups, canRaiseLimits(readFileSync('/proc/self/status', 'utf8')))
  const copies = Object.keys(settings).map(
    (path) => `ExecStartPre=install -D -m 644 /etc/staged/${path} /${path}`,
  )
  const dropIn = ['[Service]', ...copies, ''].join('\n')
  return {
    ...Object.fromEntries(Object.entries(settings).map(([path, content]) => [`etc/staged/${path}`, content])),
    'etc/systemd/system/rke2-server.service.d/host.conf': dropIn,
    'etc/systemd/system/rke2-agent.service.d/host.conf': dropIn,
    'programs/runc.sh': readFileSync(join(SCRIPTS, 'runc.sh'), 'utf8'),
    ...(cgroups.some(({ mount }) => mount) && { 'usr/local/bin/stat': STAT }),
  }
}

async function createDisk({ name, address, root, cgroups, region }: MachineOptions) {
  execFileSync('cp', ['-a', '--reflink=auto', join(process.env['SYSTEMD_IMAGE'] ?? '', 'root'), root])
  await installAgent(root, { bundle: '', real: process.env['REAL_SSM_AGENT'] ?? '', region })
  symlinkSync('/programs', join(root, 'opt/local-cloud'))
  const files = {
    ...filesForHost(cgroups),
    init: readFileSync('test/systemd/init.sh', 'utf8'),
    'etc/hosts': `127.0.0.1 localhost\n${address} ${name}\n`,
    'etc/systemd/network/10-host0.network': `[Match]\nName=host0\n[Network]\nAddress=${address}/24\nGateway=${GATEWAY}\n`,
  }
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(root, path)), { recursive: true })
    writeFileSync(join(root, path), content, { mode: content.startsWith('#!') ? 0o755 : 0o644 })
  }
}

export type Machine = Awaited<ReturnType<typeof bootMachine>>

/** Boots a real systemd with AWS's SSM agent. It has its own /dev, /run and cgroups, and can't write to /sys or the host's sysctls. */
export async function bootMachine(options: MachineOptions) {
  const { name, root, enter } = options
  await createDisk(options)
  const cgroups = await createMachineCgroups(options.cgroups, name)
  const groups = {
    script: join(SCRIPTS, 'join-cgroups.sh'),
    directories: cgroups.map((one) => one.directory),
  }
  const nspawn = [
    ...[
      'setpriv',
      '--pdeathsig',
      'TERM',
      'systemd-nspawn',
      '--quiet',
      '--console=pipe',
      '--kill-signal=KILL',
    ],
    // Without these, it would talk to the host's systemd, journal and resolver.
    ...['--register=no', '--keep-unit', '--link-journal=no', '--resolv-conf=off', '--timezone=off'],
    ...['--capability=all', `--drop-capability=${WITHHELD}`, `--network-bridge=${BRIDGE}`],
    ...[`--machine=${name}`, `--directory=${root}`, '/init'],
  ]
  const [program = '', ...args] = inCgroups(groups, [...enter, ...nspawn])
  // Its filter for system calls would be inherited by runc and Cilium, which need keyctl and bpf.
  const env = { PATH: SYSTEM_PATH, SYSTEMD_SECCOMP: '0', SYSTEMD_NSPAWN_API_VFS_WRITABLE: 'network' }
  const child = spawn(program, args, { env, stdio: ['ignore', 'inherit', 'inherit'] })
  const ended = once(child, 'exit').then(() => removeMachineCgroups(cgroups))

  const init = await eventually(`systemd on ${name}`, () => {
    if (child.exitCode !== null) throw new Error(`systemd-nspawn ended with ${child.exitCode}`)
    const [pid] = readFileSync(`/proc/${child.pid}/task/${child.pid}/children`, 'utf8').split(' ')
    try {
      return readFileSync(`/proc/${pid}/comm`, 'utf8') === 'systemd\n' && pid
    } catch {
      return undefined
    }
  })

  /** Runs a script as root, in a unit of the machine. @throws Error if a command of it fails */
  async function run(script: string): Promise<string> {
    const unit = ['systemd-run', '--quiet', '--wait', '--pipe', '--collect', 'bash', '-e']
    const shell = spawn('nsenter', ['--target', init, '--all', ...unit], { env: { PATH: SYSTEM_PATH } })
    shell.stdin.on('error', () => undefined).end(script)
    const [[code], ...output] = await Promise.all([
      once(shell, 'close'),
      text(shell.stdout),
      text(shell.stderr),
    ])
    if (code !== 0) throw new Error(`on ${name}, exit code ${code}:\n${script}\n${output.join('')}`)
    return output[0].trim()
  }
  const isUp = 'ip route | grep default; systemctl is-active containerd'
  await eventually(`${name} to boot`, () => run(isUp).catch(() => undefined))

  return {
    name,
    run,
    async cutPower() {
      if (child.exitCode === null && child.signalCode === null) process.kill(Number(init), 'SIGKILL')
      await ended
    },
  }
}
