import { installIfRoot } from './debian-packages.mjs'
import { ensureGithubDescription } from './github-description.mjs'
import { addSystemFoldersToPath, run } from './set-up.mjs'
import { ensureAct, ensureNode24, ensureSquid } from './tools.mjs'

/** What the local cloud starts: the Debian package of each program. */
export const CLOUD_PROGRAMS = {
  ...{ bash: 'bash', curl: 'curl', openssl: 'openssl', python3: 'python3' },
  ...{ ip: 'iproute2', nft: 'nftables', nsenter: 'util-linux', sysctl: 'procps' },
}

/** The same, with what tests start. */
export const TEST_PROGRAMS = {
  ...CLOUD_PROGRAMS,
  ...{ bzip2: 'bzip2', git: 'git', jq: 'jq', lz4: 'lz4', xz: 'xz-utils', zstd: 'zstd' },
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
  ensureSquid()
}
