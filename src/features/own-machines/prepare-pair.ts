import type { Context } from '../../context/context.ts'
import { type Tags, tagKeys } from '../../decisions/state/tags.ts'
import { answersOf } from '../../platform/nodes/node-failure.ts'
import type { PairValues, Site } from './machine-facts.ts'
import { readPairValues } from './pair.ts'
import { installBalancer } from './pair-scripts.ts'
import type { RegisteredMachine } from './registered-machines.ts'

/** An existing pair keeps its values: the servers' certificates have the address, and both machines need the same router id. */
export const storedPair = (machines: readonly RegisteredMachine[]): PairValues | undefined =>
  machines.flatMap(({ tags }) => readPairValues(tags) ?? [])[0]

/** Tags by which later steps find the pair and its settings. */
export const pairTags = ({ spec }: Context, { address, routerId }: PairValues): Tags => ({
  [tagKeys.balancerAddress]: address,
  [tagKeys.balancerRouterId]: String(routerId),
  [tagKeys.balancerTimeout]: String(spec.balancerTimeout),
})

/** Installs nginx and keepalived. Both start when there is a server to pass connections to. */
export async function preparePair({ runner, spec, log }: Context, { machines, pair }: Site): Promise<void> {
  if (!pair) return
  const { address } = pair
  const nodes = machines
    .filter(({ role }) => role === 'balancer')
    .map(({ id, facts }) => ({ instanceId: id, name: facts.hostname }))
  if (address !== spec.balancerAddress)
    log.warning(
      `balancer-address: the cluster keeps ${address}, which is in its certificates. To use another address, create a new cluster.`,
    )
  const names = nodes.map(({ name }) => name).join(' and ')
  log.info(`installing nginx and keepalived on ${names}`)
  answersOf(await runner.run(installBalancer(), nodes))
  log.info(`${names}: load balancer with the address ${address}`)
}
