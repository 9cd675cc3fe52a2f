import type { Choice } from '../../actions/provision-nodes/choose-machines.ts'
import { planEndpoints } from '../../actions/provision-nodes/plan-endpoints.ts'
import type { Context } from '../../context/context.ts'
import { dataGibOf } from '../../decisions/machines/disks.ts'
import { machinePools } from '../../decisions/machines/machine-pools.ts'
import { AGENT_SERVICES } from '../../decisions/network/egress.ts'
import { zoneCountOfNewVpc } from '../../decisions/network/own-vpc.ts'
import { allNodes, type ClusterNodes, subnetsInUse } from '../../decisions/state/nodes.ts'
import { findOwnEndpoints } from '../../platform/aws/endpoints.ts'
import { fetchImage } from '../../platform/aws/find-image.ts'
import { volumesBy } from '../../platform/aws/leftovers.ts'
import { findNetwork } from '../../platform/aws/network.ts'
import { isIsolated } from '../../settings/table/spec.ts'
import { imageParameter } from '../../settings/values/machine-image.ts'
import { endpointInterfaces, publicAddresses } from './charged-network.ts'

type ChosenNetwork = Pick<Choice, 'network' | 'endpoints'>

/**
 * The public addresses and VPC endpoint interfaces that a cluster pays for after a run.
 * @param chosen the network, when it is known already
 */
export async function chargedNetwork(
  context: Context,
  { nodes, machines }: { nodes: ClusterNodes; machines: number },
  chosen: ChosenNetwork | undefined,
): Promise<{ addresses: number; interfaces: number }> {
  const { aws, spec } = context
  const options = {
    existing: allNodes(nodes),
    machines,
    internetFacing: spec.loadBalancer === 'internet-facing',
  }
  // A VPC that we create has public subnets, and endpoints only for an isolated cluster.
  if (spec.createVpc) {
    const place = { zones: zoneCountOfNewVpc(spec.minZones), publicZones: 'all' } as const
    return {
      addresses: publicAddresses(place, options),
      interfaces: chosen
        ? endpointInterfaces([], chosen.endpoints)
        : isIsolated(spec)
          ? AGENT_SERVICES.length * place.zones
          : 0,
    }
  }
  const network = chosen?.network ?? (await findNetwork(aws.ec2, spec, subnetsInUse(nodes)))
  const publicZones = network.subnets.flatMap(({ zone, publicAddresses: given }) => (given ? [zone] : []))
  const addresses = publicAddresses({ zones: network.subnets.length, publicZones }, options)
  if (!spec.createEndpoints) return { addresses, interfaces: 0 }
  const planned = chosen?.endpoints ?? (await planEndpoints(context, network))
  const own = await findOwnEndpoints(aws.ec2, spec.clusterName)
  return { addresses, interfaces: endpointInterfaces(own, planned) }
}

/**
 * The total size of the data disks that come with the images, on all requested machines, in GiB.
 * @param chosen the images, when they are known already
 */
export async function dataDisksGib(
  { aws, spec, nodes }: Context,
  chosen: Choice | undefined,
): Promise<number> {
  if (chosen?.pools.length === machinePools(spec).length)
    return sum(chosen.pools.map(({ count, imageFound }) => count * dataGibOf(imageFound)))
  const sizes = machinePools(spec)
    // Images that we offer by name, such as ubuntu-24.04, have no data disks.
    .filter(({ image }) => !imageParameter(image, 'amd64'))
    .map(async ({ count, image }) => count * dataGibOf(await fetchImage(aws.ec2, image)))
  return Promise.all(sizes).then(sum, async (error: unknown) => {
    // The machines of a deregistered image still have its disks.
    const ids = allNodes(await nodes()).map(({ instanceId }) => instanceId)
    if (!ids.length) throw error
    const disks = (await volumesBy(aws.ec2, 'attachment.instance-id', ids)).filter((one) => !one.outlives)
    return Math.max(0, sum(disks.map(({ gib }) => gib)) - ids.length * spec.volumeSize)
  })
}

const sum = (sizes: readonly number[]) => sizes.reduce((all, gib) => all + gib, 0)
