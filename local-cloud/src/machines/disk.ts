import { randomBytes } from 'node:crypto'
import { existsSync } from 'node:fs'
import { lstat, mkdir, readlink, rm, symlink, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { linkRelease } from '../host/preinstall/release-disk.ts'
import { prefixOf } from './address-prefix.ts'
import { writeContainerSettings } from './container-settings.ts'
import { RESOLVER_ADDRESS } from './firewall.ts'
import type { MachineSpec } from './hypervisor.ts'
import { hasResolverInVpc } from './resolver-in-vpc.ts'
import { runCommand } from './run-command.ts'
import { isOnSite } from './site.ts'
import { enableSkipWaits } from './skip-waits.ts'
import type { Store } from './store.ts'

/** Size of the AMIs' root volume, GiB. Only written data uses memory. */
const DISK_GIB = 8

// The host's directories are hidden: a machine sees only the host's /usr (without /usr/local) and most of /etc.
const MACHINE_DIRECTORIES = [
  ...[
    'usr',
    'etc',
    'proc',
    'sys',
    'dev',
    'run',
    'tmp',
    'root',
    'home',
    'srv',
    'mnt',
    'media',
    'opt/local-cloud',
  ],
  ...['var/lib', 'var/log', 'var/cache', 'var/spool', 'var/tmp', 'var/lib/rancher', 'var/lib/kubelet'],
  'var/lib/cloud/instance',
].map((directory) => join('root', directory))
const LAYERS = [
  'usr',
  'usr.work',
  'etc.work',
  'etc/rancher',
  'etc/systemd/system/multi-user.target.wants',
  'control',
]
const USR_LOCAL = ['bin', 'sbin', 'lib/systemd/system', 'etc', 'share'].map((name) => join('usr-local', name))
/** On hosts with a merged /usr these are symbolic links, which are copied. */
const ROOT_LINKS = ['bin', 'sbin', 'lib', 'lib32', 'lib64', 'libx32']

/** Container images, packed and unpacked, don't fit into memory, so they get a disk image. GiB; only written data uses space. */
const CONTAINER_DISK_GIB = 20

/**
 * Creates a machine's disk: its own file system, so that a full disk doesn't affect other machines. A machine
 * that runs containers gets a disk image instead of a tmpfs.
 */
export async function createDisk(
  disk: string,
  spec: MachineSpec,
  store: Pick<Store, 'path' | 'hostResources' | 'hasUplink' | 'diskBytes' | 'preinstalled' | 'servers'>,
): Promise<void> {
  const { hostResources, diskBytes = CONTAINER_DISK_GIB * 1024 ** 3 } = store
  await mkdir(disk, { recursive: true })
  if (hostResources)
    await mountImage(disk, join('/var/tmp', `${hostResources.name}.${spec.instanceId}`), diskBytes)
  else await runCommand({ argv: ['mount', '-t', 'tmpfs', '-o', `size=${DISK_GIB}g,mode=0755`, 'disk', disk] })
  if (spec.imageId !== undefined)
    await runCommand({ argv: ['cp', '--archive', `${savedDisk(store, spec.imageId)}/.`, disk] })
  // cloud-init keeps its state by instance id, so a machine from an image runs its own user data.
  await rm(join(disk, 'root/var/lib/cloud/instance'), { recursive: true, force: true })
  for (const directory of [...MACHINE_DIRECTORIES, ...LAYERS, ...USR_LOCAL])
    await mkdir(join(disk, directory), { recursive: true })
  if (spec.imageId === undefined) await linkDirectories(join(disk, 'root'))
  const release = preinstalledOn(spec, store)
  if (release) await linkRelease(release, store.path, disk)
  // A machine with another release needs it too, such as one that is created after an upgrade.
  if (store.preinstalled && !isOnSite(spec)) await enableSkipWaits(join(disk, 'etc'))
  await writeIdentity(join(disk, 'etc'), spec, store)
  if (hostResources)
    await writeContainerSettings(disk, hostResources.cgroups, {
      isOnSite: isOnSite(spec),
      servers: store.servers,
    })
  const userData = join(disk, 'root/var/lib/cloud/instance/user-data.txt')
  if (spec.userData !== undefined) await writeFile(userData, spec.userData, { mode: 0o600 })
  for (const unit of ['amazon-ssm-agent.service', 'cloud-final.service', 'systemd-networkd.service'])
    await runCommand({
      argv: [
        'ln',
        '--symbolic',
        '--force',
        join('/usr/lib/systemd/system', unit),
        join(disk, 'etc/systemd/system/multi-user.target.wants', unit),
      ],
    })
}

/** The preinstalled release, if the machine is new and its user data would install this very release. */
const preinstalledOn = ({ imageId, userData }: MachineSpec, { preinstalled }: Pick<Store, 'preinstalled'>) =>
  imageId === undefined && userData?.includes(`RKE2_VERSION='${preinstalled?.version}'`)
    ? preinstalled
    : undefined

async function linkDirectories(root: string): Promise<void> {
  for (const name of ROOT_LINKS) await copyLink(join('/', name), join(root, name))
  await symlink('/run', join(root, 'var/run'))
  await symlink('/run/lock', join(root, 'var/lock'))
}

const savedDisk = ({ path }: Pick<Store, 'path'>, imageId: string) => join(path, 'images', imageId)

/** What a machine has written. Its control socket and overlayfs' work directories belong to the machine. */
const SAVED = ['root', 'usr', 'etc', 'usr-local']

type ImageStore = Pick<Store, 'path' | 'hostResources' | 'diskBytes'>

/** The store is in memory, so the copy of a machine that runs containers gets a disk image, as that machine has. */
export async function saveDisk(disk: string, store: ImageStore, imageId: string): Promise<void> {
  const { hostResources, diskBytes = CONTAINER_DISK_GIB * 1024 ** 3 } = store
  const saved = savedDisk(store, imageId)
  await mkdir(saved, { recursive: true })
  if (hostResources) await mountImage(saved, join('/var/tmp', `${hostResources.name}.${imageId}`), diskBytes)
  await runCommand({ argv: ['cp', '--archive', ...SAVED.map((name) => join(disk, name)), saved] })
}

export async function deleteSavedDisk(store: ImageStore, imageId: string): Promise<void> {
  const saved = savedDisk(store, imageId)
  if (store.hostResources && existsSync(saved)) await removeDisk(saved)
  else await rm(saved, { recursive: true, force: true })
}

/** The image file is deleted once it is mounted, so that its space is freed with the mount, however that ends. */
async function mountImage(disk: string, image: string, bytes: number): Promise<void> {
  await runCommand({ argv: ['truncate', `--size=${bytes}`, image] })
  try {
    await runCommand({ argv: ['mkfs.ext4', '-q', '-O', '^has_journal', '-m', '0', image] })
    // With discard, the host gets back the space of deleted files. With barriers, each flush by etcd would wait for all data of this
    // disk, which does not outlive the host anyway.
    await runCommand({ argv: ['mount', '-o', 'loop,discard,nobarrier,noinit_itable', image, disk] })
  } finally {
    await rm(image)
  }
}

export async function removeDisk(disk: string): Promise<void> {
  await runCommand({ argv: ['umount', '--lazy', disk] })
  await rm(disk, { recursive: true })
}

/** Writes the files in /etc that identify the machine. */
async function writeIdentity(
  etc: string,
  { hostname, privateIp }: MachineSpec,
  store: Pick<Store, 'hasUplink' | 'hostResources'>,
): Promise<void> {
  const resolver = hasResolverInVpc(store) ? `${prefixOf(privateIp)}.0.2` : RESOLVER_ADDRESS
  const files = {
    hostname: `${hostname}\n`,
    hosts: `127.0.0.1 localhost\n${privateIp} ${hostname}\n`,
    'resolv.conf': `nameserver ${resolver}\n${store.hasUplink ? '' : 'options timeout:1 attempts:2\n'}`,
    'machine-id': `${randomBytes(16).toString('hex')}\n`,
  }
  for (const [name, text] of Object.entries(files)) await writeFile(join(etc, name), text)
}

async function copyLink(from: string, to: string): Promise<void> {
  const entry = await lstat(from).catch(() => undefined)
  if (!entry) return
  if (!entry.isSymbolicLink())
    throw new Error(
      `${from} is not a symbolic link into /usr: the local cloud needs a host with a merged /usr`,
    )
  await symlink(await readlink(from), to)
}
