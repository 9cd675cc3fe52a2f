import { existsSync } from 'node:fs'
import { lstat, mkdir, symlink, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { ReleaseDisk } from '../host/preinstall/release-disk.ts'
import { type AgentPrograms, installAgent } from './agent/install-agent.ts'
import type { HostResources } from './cgroups.ts'
import { hasResolverInVpc } from './resolver-in-vpc.ts'
import { runCommand } from './run-command.ts'
import bootScript from './scripts/boot.sh'
import clangScript from './scripts/clang.sh'
import initScript from './scripts/init.sh'
import joinCgroupsScript from './scripts/join-cgroups.sh'
import modprobeScript from './scripts/modprobe.sh'
import mountCgroupsScript from './scripts/mount-cgroups.sh'
import prepareScript from './scripts/prepare-host.sh'
import userDataScript from './scripts/run-user-data.sh'
import runcScript from './scripts/runc.sh'
import shimScript from './scripts/shim.sh'
import translateScript from './scripts/translate-addresses.sh'
import { installSkipWaits } from './skip-waits.ts'
import { networkdUnit, userDataUnit } from './system-units.ts'

/** Programs of the host that every machine gets. Paths on the host; empty when not available. */
export interface Programs {
  node: string
  kubectl: string
  helm: string
  etcd: string
  etcdctl: string
  /** Directory to lay over /usr of machines outside EC2. */
  site: string
  agent: AgentPrograms
  /** Directories with upstream Kubernetes' programs, by minor version such as `v1.35`. */
  kubernetes: Readonly<Record<string, string>>
}

export interface Store {
  /** A directory on the private tmpfs. */
  path: string
  /** Extra mount options of overlayfs: `,userxattr` inside a user namespace. */
  overlayOptions: string
  /** Set when machines run containers. */
  hostResources: HostResources | undefined
  /** Whether the real Cilium runs here, which has more requirements for the kernel than the simulated one. */
  hasRealCilium?: boolean | undefined
  /** Whether the router has a link to the internet. */
  hasUplink?: boolean
  /** Size of each disk of machines that run containers, if it is limited by the host's free space. */
  diskBytes?: number | undefined
  /** How many servers are planned, if that is known. */
  servers?: number | undefined
  /** The mounted release that new machines get. */
  preinstalled?: ReleaseDisk | undefined
}

const SHIMS_IN_BIN = [
  'systemctl',
  'journalctl',
  'systemd-run',
  'systemd-notify',
  'systemd-cgls',
  'hostnamectl',
]
const SHIMS_IN_SBIN = ['shutdown', 'poweroff', 'reboot', 'halt']

/** Writes the files that all machines share, and sets up the cloud's network namespace as the VPC's router. */
export async function prepareStore(store: Store, programs: Programs, settings: object): Promise<void> {
  const path = (...parts: string[]) => join(store.path, ...parts)
  for (const directory of ['programs/compiler-cache', 'usr/bin', 'usr/lib/systemd/system', 'etc', 'machines'])
    await mkdir(path(directory), { recursive: true })
  await writeFile(path('boot.sh'), bootScript)
  await writeFile(path('translate-addresses.sh'), translateScript)
  await writeFile(path('mount-cgroups.sh'), mountCgroupsScript)
  await writeFile(path('join-cgroups.sh'), joinCgroupsScript)
  await writeFile(path('programs/settings.json'), JSON.stringify(settings))
  await writeFile(path('programs/package.json'), '{"type":"module"}')
  await writeScript(path('programs/init.sh'), initScript)
  await writeScript(path('programs/run-user-data.sh'), userDataScript)
  await writeScript(path('programs/shim.sh'), shimScript)
  await writeScript(path('programs/runc.sh'), runcScript)
  await writeScript(path('programs/compiler-cache/clang'), clangScript)
  await installSkipWaits(path('programs/skip-waits'))
  await installAgent(store.path, programs.agent)
  await writeFile(path('usr/lib/systemd/system/cloud-final.service'), userDataUnit)
  await writeFile(path('usr/lib/systemd/system/systemd-networkd.service'), networkdUnit)
  await linkShims(path, store)
  const { node, kubectl, helm, etcd, etcdctl, kubernetes, site } = programs
  // The kubelet watches the kernel log for out-of-memory kills, and does not start without it.
  const devices = store.hostResources ? 'kmsg' : ''
  await runCommand({
    argv: ['bash', '-s'],
    input: prepareScript,
    env: {
      STORE: store.path,
      NODE: node,
      KUBECTL: kubectl,
      HELM: helm,
      ETCD: etcd,
      ETCDCTL: etcdctl,
      KUBERNETES: linesOf(kubernetes),
      DEVICES: devices,
      SITE_PROGRAMS: site,
      // The host's cloud-init never starts here, so `cloud-init status --wait` would not end. Its file cloud-init.disabled only counts
      // under systemd (cloudinit/cmd/status.py). The host's other programs would come before RKE2's on the PATH.
      HIDDEN: `cloud-init${store.hostResources ? ' kubectl ctr crictl' : ''}`,
      UPLINK: store.hasUplink ? 'yes' : '',
      RESOLVER_IN_VPC: hasResolverInVpc(store) ? 'yes' : '',
    },
  })
}

/** Lines of `minor directory`. */
const linesOf = (kubernetes: Programs['kubernetes']) =>
  Object.entries(kubernetes)
    .map(([minor, directory]) => `${minor} ${directory}\n`)
    .join('')

const writeScript = (file: string, text: string) => writeFile(file, text, { mode: 0o755 })

/** Links systemctl and related commands to shim.sh, in a file layer above the host's /usr. */
async function linkShims(path: (...parts: string[]) => string, store: Store): Promise<void> {
  // On newer distributions /usr/sbin is a symbolic link, which a directory here would hide.
  const sbin = await lstat('/usr/sbin').then((entry) => (entry.isDirectory() ? 'usr/sbin' : 'usr/bin'))
  await mkdir(path(sbin), { recursive: true })
  for (const name of SHIMS_IN_BIN) await symlink('/opt/local-cloud/shim.sh', path('usr/bin', name))
  for (const name of SHIMS_IN_SBIN) await symlink('/opt/local-cloud/shim.sh', path(sbin, name))
  // EC2's images have modprobe; a container host often doesn't.
  if (store.hasRealCilium) await writeFile(path('programs/real-cilium'), '')
  if (!store.hostResources || !existsSync('/sbin/modprobe'))
    await writeScript(path(sbin, 'modprobe'), modprobeScript)
}
