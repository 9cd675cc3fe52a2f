import { mkdir, mkdtemp, readdir, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { allOf } from '../../../../src/runtime/all-of.ts'
import { messageOf } from '../../../../src/runtime/errors.ts'
import { withContainerd } from './import-images.ts'
import { linkOnDisk } from './link-release.ts'

/** A command for one image of each archive. RKE2 and Cilium's chart start these programs by the same names. */
const TRIALS = {
  '/hardened-etcd:': ['etcd', '--version'],
  '/mirrored-cilium-cilium:': ['sh', '-c', 'command -v cilium-agent'],
}

/**
 * Installs the release as on a machine, and runs programs from its images. An import also succeeds if a new containerd can't use our links.
 * @param release where it is mounted
 * @throws Error with the output of the program that failed
 */
export async function tryRelease(release: string): Promise<void> {
  const disk = await mkdtemp(join(tmpdir(), 'trial'))
  try {
    await linkOnDisk({ release, seenAt: release, disk, version: 'trial', bytes: 0 })
    const rke2 = join(disk, 'root/var/lib/rancher/rke2')
    const [data = ''] = await readdir(join(rke2, 'data'))
    const names = (await readFile(join(release, 'images.txt'), 'utf8')).split('\n')
    await withContainerd(
      join(rke2, 'data', data, 'bin'),
      join(rke2, 'agent/containerd'),
      async (containerd) => {
        const trials = Object.entries(TRIALS).map(async ([part, command], at) => {
          const [image, root] = [names.find((name) => name.includes(part)), join(disk, `image-${at}`)]
          if (!image) return
          await mkdir(root)
          await containerd.ctr(['images', 'mount', image, root])
          await containerd.run(['chroot', root, ...command]).catch((cause: unknown) => {
            throw new Error(`${image} does not run: ${messageOf(cause)}`, { cause })
          })
        })
        await allOf(trials)
      },
    )
  } finally {
    await rm(disk, { recursive: true, force: true })
  }
}
