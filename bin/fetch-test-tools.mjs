import { ensureGithubDescription } from './github-description.mjs'
import { ensureDebianPackage, run } from './set-up.mjs'
import { ensureAct, ensureNode24 } from './tools.mjs'

/** Downloads what is missing of the programs that tests start. `npm test` does so before its stages run side by side. */
export function fetchTestTools() {
  run(process.execPath, ['dist/local-cloud/index.js', 'set-up', '--topology', 'datacenter'])
  ensureGithubDescription()
  // For a firewall like Docker's.
  if (process.getuid() === 0) ensureDebianPackage('iptables', 'iptables')
  ensureAct()
  ensureNode24()
}
