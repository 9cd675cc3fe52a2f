import type { ResolvedContext } from '../../context/context.ts'
import { resolveVersion } from '../../context/resolve-version.ts'
import { configChanges } from '../../decisions/node-config/config-change.ts'
import type { ClusterNode, Role } from '../../decisions/state/nodes.ts'
import { allNodes, idsOf } from '../../decisions/state/nodes.ts'
import { compareVersions } from '../../decisions/values/compare-versions.ts'
import { certificateNames } from '../../phases/nodes/install-on.ts'
import { findReadyServer } from '../../phases/nodes/ready-server.ts'
import { readPlacement } from '../drain/read-placement.ts'
import { readRunning } from './await-settled.ts'
import { needsRegistries } from './rollback.ts'
import type { Upgrade } from './upgrade-nodes.ts'
import { upgradePlan } from './upgrade-plan.ts'
import { validateUpgrade } from './validate-upgrade.ts'

export interface UpgradeOptions {
  readonly 'rke2-version'?: string | undefined
  readonly restart: boolean
  readonly 'drain-timeout'?: number | undefined
}

/**
 * Plans the restarts for a version and for new settings. Changes nothing.
 * @param except machines that are removed or replaced, and so need no restart
 * @throws UserError if RKE2 can't go to that version
 */
export async function planUpgrade(
  context: ResolvedContext,
  inputs: UpgradeOptions,
  except: readonly ClusterNode[],
): Promise<Upgrade> {
  const { spec, log, changes } = context
  const running = await readRunning(context)
  const versions = running
    .filter(({ node }) => node.role === 'server')
    .map((one) => one.version)
    .toSorted(compareVersions)
  const [from = '', newest = from] = [versions[0], versions.at(-1)]
  const version = inputs['rke2-version']
    ? await resolveVersion({ ...spec, rke2Version: inputs['rke2-version'] }, log, context.signal)
    : newest
  const { pending, formers } = changes
  const names = await certificateNames(context)
  const asked = configChanges(formers, spec, { from: version, to: version, names })
  const hasNewSettings = (role: Role) =>
    asked[role].keys.length > 0 || (role === 'server' && pending.includes('audit-policy'))
  // A machine that this run has launched has started with the new settings.
  const older = new Set(idsOf(allNodes(changes.nodes)))
  const needsRestart = (node: ClusterNode) =>
    inputs.restart ||
    (older.has(node.instanceId) && hasNewSettings(node.role)) ||
    needsRegistries(context, node)
  const skipped = new Set(idsOf(except))
  const nodes = running.map((one) => ({
    ...one,
    restart: needsRestart(one.node),
    leaves: skipped.has(one.node.instanceId),
  }))
  const plan = upgradePlan(
    nodes,
    version,
    await readPlacement(context, await findReadyServer(context, (await context.nodes()).servers)),
  )
  const config = configChanges(formers, spec, { from, to: version, names })
  const { withNginx } = await validateUpgrade(context, { running, version, config, plan })
  return {
    running,
    hasNewRegistries: needsRegistries(context),
    isDue: nodes.some((one) => one.restart || one.version !== version),
    steps: 'steps' in plan ? plan.steps : [],
    drainSeconds: inputs['drain-timeout'],
    version,
    config,
    withNginx,
  }
}

/** The steps before the first node restarts; none if no node is due. */
export const describePreparation = ({ isDue, running, version }: Upgrade): string[] =>
  isDue
    ? [
        'every check must pass',
        `take an etcd snapshot${running.some((one) => one.version !== version) ? ` and download RKE2 ${version}` : ''}`,
      ]
    : []

/** Each key that changes, by the nodes that get it. */
export const describeConfig = ({ config, hasNewRegistries }: Upgrade): string[] => [
  ...(hasNewRegistries ? ['registries.yaml of every node changes'] : []),
  ...describeKeys(config),
]

const describeKeys = (config: Upgrade['config']): string[] =>
  Object.entries(config).flatMap(([role, { keys, values }]) => {
    const lists = {
      sets: keys.filter((key) => key in values),
      removes: keys.filter((key) => !(key in values)),
    }
    return Object.entries(lists).flatMap(([verb, some]) =>
      some.length ? `config.yaml of every ${role}: ${verb} ${some.join(', ')}` : [],
    )
  })
