import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { createOnce } from './create-once.mjs'
import { installIfRoot } from './debian-packages.mjs'
import { cache, root, run, say } from './set-up.mjs'

/** The Debian package of each program that builds or runs the guest. */
const PACKAGES = {
  'qemu-system-x86_64': 'qemu-system-x86',
  'qemu-img': 'qemu-utils',
  mmdebstrap: 'mmdebstrap',
  'apt-ftparchive': 'apt-utils',
  'mkfs.ext4': 'e2fsprogs',
  ssh: 'openssh-client',
}

/** The folder with the image of a stage, built once for each version of its script. @param last a file that the script writes */
function ensureImage(stage, last, what) {
  const script = join(root, 'test', stage, 'build-image.sh')
  const version = createHash('sha256').update(readFileSync(script)).digest('hex').slice(0, 12)
  const file = createOnce(join(cache, `${stage}-${version}`), last, (draft) => {
    say(`building ${what} from Debian’s packages (once, up to 1 GB in the cache)`)
    run('bash', [script, draft])
  })
  return dirname(file)
}

/** For the stage `vm`. Needs root. */
export function ensureVmImage() {
  installIfRoot(PACKAGES)
  return ensureImage('vm', 'disk.img', 'a virtual machine')
}

/** For the stage `systemd`. Needs root. */
export function ensureSystemdImage() {
  installIfRoot({ 'systemd-nspawn': 'systemd-container', mmdebstrap: 'mmdebstrap' })
  return ensureImage('systemd', 'complete', 'a machine’s file system')
}
