import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { createOnce } from './create-once.mjs'
import { installIfRoot } from './debian-packages.mjs'
import { cache, root, run, say } from './set-up.mjs'

const BUILD = join(root, 'test/vm/build-image.sh')

/** The Debian package of each program that builds or runs the guest. */
const PACKAGES = {
  'qemu-system-x86_64': 'qemu-system-x86',
  'qemu-img': 'qemu-utils',
  mmdebstrap: 'mmdebstrap',
  'apt-ftparchive': 'apt-utils',
  'mkfs.ext4': 'e2fsprogs',
  ssh: 'openssh-client',
}

/** The folder with the image of the stage `vm`, built once for each version of its script. Needs root. */
export function ensureVmImage() {
  installIfRoot(PACKAGES)
  const version = createHash('sha256').update(readFileSync(BUILD)).digest('hex').slice(0, 12)
  const disk = createOnce(join(cache, `vm-${version}`), 'disk.img', (draft) => {
    say('building a virtual machine from Debian’s packages (once, 1 GB in the cache)')
    run('bash', [BUILD, draft])
  })
  return dirname(disk)
}
