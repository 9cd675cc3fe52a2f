import { existsSync, readFileSync } from 'node:fs'
import type { Account } from './account/open-account.ts'
import { parseLine } from './command-line.ts'
import { actionsIn, inputsFor } from './process/run-job.ts'

const CREATES = ['up', 'plan', 'cluster', 'provision-nodes']

/** Whether the cluster has run, has machines, or has invited some. */
const exists = ({ world }: Account, cluster: string) =>
  [...world.tags].some(
    ([id, tags]) =>
      tags['rke2-action:cluster'] === cluster &&
      (/\/(kubeconfig|join-server)$/.test(id) ||
        (tags['rke2-action:role'] === 'server' &&
          /running|pending|stop/.test(world.instances.get(id)?.state ?? ''))),
  )

function needsTtl({ config = '', ...options }: Record<string, string>): boolean {
  const text = existsSync(config) ? readFileSync(config, 'utf8') : config
  const setting = (name: string) =>
    options[name] ?? new RegExp(`(?<![\\w-])${name}"?: *"?([\\w-]+)`).exec(text)?.[1]
  const teardown = options['teardown'] === 'config' ? /teardown\W+(\w+)/.exec(text)?.[1] : setting('teardown')
  return !(
    setting('ttl') ||
    setting('protect') === 'true' ||
    teardown === 'always' ||
    setting('machines') === 'own' ||
    ['datacenter', 'edge'].includes(setting('topology')) ||
    setting('cloud') === 'local' ||
    (setting('restore-from') && setting('isolate') !== 'false')
  )
}

/** Adds `--ttl 4h` to a line that creates a cluster on EC2 and would be refused without it, so that tests of other subjects needn't. */
export function withTtl(line: string, account: Account): string {
  const parsed = parseLine(line)
  const { command, cluster, isAction } = parsed
  const creator = actionsIn(command).find((action) => CREATES.includes(action))
  if (!creator || !cluster || cluster.startsWith('pr-') || exists(account, cluster)) return line
  if (!needsTtl(inputsFor(creator, parsed))) return line
  return line.replace(`${command} ${cluster}`, `$& --${isAction ? `${creator}:` : ''}ttl 4h`)
}
