import { existsSync, readFileSync } from 'node:fs'
import type { Account } from './account/open-account.ts'
import { type CommandLine, parseLine } from './command-line.ts'

const CREATES = ['up', 'plan', 'cluster', 'provision-nodes']
const NEEDS_NO_TTL =
  /\bttl\b|protect\b(?!=false|-)|teardown\W+always|machines\W+own|topology\W+(datacenter|edge)|cloud\W+local/

/** Whether the cluster has run, has machines, or has invited some. */
const exists = ({ world }: Account, cluster: string) =>
  [...world.tags].some(
    ([id, tags]) =>
      tags['rke2-action:cluster'] === cluster &&
      (/\/(kubeconfig|join-server)$/.test(id) ||
        (tags['rke2-action:role'] === 'server' &&
          /running|pending|stop/.test(world.instances.get(id)?.state ?? ''))),
  )

function isIsolatedRestore({ options }: CommandLine): boolean {
  return 'restore-from' in options && options['isolate'] !== 'false'
}

/** Adds `--ttl 4h` to a line that creates a cluster on EC2 and would be refused without it, so that tests of other subjects needn't. */
export function withTtl(line: string, account: Account): string {
  const parsed = parseLine(line)
  const { command, cluster, options } = parsed
  if (!CREATES.includes(command) || !cluster || cluster.startsWith('pr-')) return line
  const { config = '' } = options
  const settings = `${line}\n${existsSync(config) ? readFileSync(config, 'utf8') : ''}`
  if (NEEDS_NO_TTL.test(settings) || isIsolatedRestore(parsed) || exists(account, cluster)) return line
  return line.replace(`${command} ${cluster}`, '$& --ttl 4h')
}
