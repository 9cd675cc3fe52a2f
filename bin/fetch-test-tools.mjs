import { installIfRoot } from './debian-packages.mjs'
import { ensureGithubDescription } from './github-description.mjs'
import { addSystemFoldersToPath, run } from './set-up.mjs'
import { ensureAct, ensureNode24 } from './tools.mjs'

/** What tests and the local cloud start, and a minimal Debian lacks: the package of each program. */
export const TEST_PROGRAMS = {
  ...{ bzip2: 'bzip2', lz4: 'lz4', xz: 'xz-utils', zstd: 'zstd' },
  ...{ curl: 'curl', git: 'git', jq: 'jq', openssl: 'openssl', python3: 'python3' },
  ...{ ip: 'iproute2', nft: 'nftables', sysctl: 'procps' },
}

export function installTestPrograms() {
  addSystemFoldersToPath()
  installIfRoot(TEST_PROGRAMS)
}

/** Downloads what is missing for a cluster in sandboxes: the same as `npm start`. */
export function setUpLocalCloud(...options) {
  run(process.execPath, ['dist/local-cloud/index.js', 'set-up', ...options])
}

/** Downloads what is missing of the programs that the other tests start. */
export function fetchTestTools() {
  installTestPrograms()
  // For a firewall like Docker's, and the disks of real containers.
  installIfRoot({ iptables: 'iptables', 'mkfs.ext4': 'e2fsprogs' })
  setUpLocalCloud('--topology', 'datacenter')
  ensureGithubDescription()
  ensureAct()
  ensureNode24()
}
