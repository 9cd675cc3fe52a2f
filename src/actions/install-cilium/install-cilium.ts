import type { Phase } from '../../context/phase.ts'
import {
  ciliumAtOtherSize,
  ciliumValues,
  ciliumValuesHash,
  helmChartConfig,
} from '../../decisions/cilium/cilium-values.ts'
import { chartsWithPolicy, failurePolicy } from '../../decisions/rke2/failure-policy.ts'
import { retireManifests } from '../../phases/nodes/prepare-restart.ts'
import { type AppliedValues, ciliumConfig } from '../../platform/nodes/cilium-scripts.ts'
import { answersOf } from '../../platform/nodes/node-failure.ts'
import { runTogether } from '../../platform/nodes/run-together.ts'
import { DETAIL } from '../../runtime/events.ts'
import { pluralize, pluralizeAll } from '../../runtime/pluralize.ts'
import { awaitDatapaths } from './await-datapaths.ts'
import { awaitRollout } from './await-rollout.ts'
import { type Cilium, openCilium } from './open-cilium.ts'
import { takeBack } from './take-back.ts'

/**
 * Applies the Cilium values to a running cluster; a new cluster got them before its first start.
 * Done when the Cilium agents and operator are rolled out on every node. New values that break them are taken back.
 */
export const installCilium: Phase = {
  name: 'install-cilium',
  async run(context) {
    const cilium = await openCilium(context)
    let former: string | undefined
    const nodes = await install(cilium, (applied) => {
      former = applied.former
      reportValues(context, applied)
    }).catch(async (error: unknown) => {
      throw await takeBack(cilium.context, { error, former }, (own) => install({ ...cilium, context: own }))
    })
    const counted = cilium.offline ? pluralize(nodes, 'node') : pluralizeAll(nodes, 'node')
    context.log.info(`Cilium runs on ${counted}`)
    await retireManifests(context, cilium.servers)
  },
}

/** Applies the values, and waits until they work. @returns the number of nodes */
async function install(cilium: Cilium, onApplied?: (applied: AppliedValues) => void): Promise<number> {
  let applied: AppliedValues | undefined
  const isChange = () => Boolean(onApplied && applied?.former)
  // The wait can begin before the values are applied, because it only ends once the rollout has them.
  const [, nodes] = await runTogether(cilium.context, [
    async (context) => {
      applied = await applyValues({ ...cilium, context })
      if (applied) onApplied?.(applied)
    },
    (context) => awaitRollout({ ...cilium, context }, { isChange }),
  ])
  // The hash does not show whether Helm has scaled the operator yet.
  if (applied?.scaled) await awaitRollout(cilium, { isScaled: true })
  if (applied?.former) await awaitDatapaths(cilium.context)
  return nodes
}

async function applyValues({ context: { spec, runner }, server, servers }: Cilium) {
  const policy = failurePolicy(servers.map(({ rke2Version }) => rke2Version))
  const script = ciliumConfig({
    manifest: helmChartConfig(ciliumValues(spec), policy),
    valuesHash: ciliumValuesHash(spec),
    otherSize: ciliumAtOtherSize(spec),
    objects: chartsWithPolicy(spec),
    policy,
  })
  return answersOf(await runner.run(script, [server]))[0]
}

function reportValues({ log, changes }: Cilium['context'], { changed }: AppliedValues): void {
  if (!changed) log.info('Cilium values are up to date', DETAIL)
  else if (changes.cilium.length) log.info(`new Cilium values applied: ${changes.cilium.join(', ')}`)
  else log.info('Cilium values applied')
}
