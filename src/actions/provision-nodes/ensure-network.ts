import type { Context, ResolvedContext } from '../../context/context.ts'
import { NotListedError, retryUntilVisible } from '../../context/retry-until-visible.ts'
import { missingSubnets } from '../../decisions/network/own-vpc.ts'
import { names } from '../../decisions/state/names.ts'
import type { Tags } from '../../decisions/state/tags.ts'
import type { Network } from '../../platform/aws/network.ts'
import {
  assignPublicAddresses,
  createSubnet,
  createVpc,
  findOwnVpc,
  type OwnVpc,
} from '../../platform/aws/own-vpc.ts'
import {
  attachGateway,
  createGateway,
  createRouteTable,
  findGateway,
  findRouteTable,
  routeToInternet,
} from '../../platform/aws/public-routes.ts'
import { runTogether } from '../../platform/nodes/run-together.ts'

/** The network for the cluster: the user's own VPC, or one for this cluster, whose missing parts are created. */
export async function ensureNetwork(
  context: ResolvedContext,
  planned: Network,
  tags: Tags,
): Promise<Network> {
  const { spec, log } = context
  if (!spec.createVpc) return planned
  const { ec2 } = context.aws
  const zones = planned.subnets.map(({ zone }) => zone)
  const own = { cluster: spec.clusterName, name: names.vpc(spec.clusterName), tags }
  const { vpcId } = await createOnce(
    context,
    'VPC',
    () => findOwnVpc(ec2, own.cluster),
    () => createVpc(ec2, { ...own, cidr: spec.vpcCidr }),
  )
  const [vpc, gatewayId] = await runTogether(context, [
    (stepContext) => ensureSubnets(stepContext, own, zones),
    (stepContext) => ensureGateway(stepContext, { ...own, vpcId }),
  ])
  await ensureRoutes(context, { ...own, vpcId }, { gatewayId, subnetIds: vpc.subnets.map(({ id }) => id) })
  if (!planned.vpcId) log.info(`VPC ${vpcId} (${vpc.cidr}) with public subnets in ${zones.join(', ')}`)
  const subnets = vpc.subnets.toSorted((a, b) => a.zone.localeCompare(b.zone))
  return { vpcId, cidrs: [vpc.cidr], subnets }
}

interface OwnResource {
  readonly cluster: string
  readonly name: string
  readonly tags: Tags
}

/** Creates a resource at most once, as the call isn't idempotent, and waits until AWS lists it. */
function createOnce<T>(
  context: Context,
  what: string,
  find: () => Promise<T | undefined>,
  create: () => Promise<void>,
): Promise<T> {
  let isCreated = false
  return retryUntilVisible(context, `the ${what}`, async () => {
    const existing = await find()
    if (existing) return existing
    if (!isCreated) await create()
    isCreated = true
    const created = await find()
    if (created) return created
    throw new NotListedError()
  })
}

function ensureSubnets(
  context: ResolvedContext,
  own: OwnResource,
  zones: readonly string[],
): Promise<OwnVpc> {
  const { ec2 } = context.aws
  return retryUntilVisible(context, 'the subnets', async () => {
    const vpc = await findOwnVpc(ec2, own.cluster)
    if (!vpc) throw new NotListedError()
    const missing = missingSubnets(vpc.cidr, zones, vpc.subnets, context.copy?.subnets)
    await Promise.all(missing.map((subnet) => createSubnet(ec2, { ...own, ...subnet, vpcId: vpc.vpcId })))
    const closed = vpc.subnets.filter(({ publicAddresses }) => !publicAddresses)
    await Promise.all(closed.map(({ id }) => assignPublicAddresses(ec2, id)))
    if (missing.length || closed.length) throw new NotListedError()
    return vpc
  })
}

async function ensureGateway(context: Context, own: OwnResource & { vpcId: string }): Promise<string> {
  const { ec2 } = context.aws
  const { id, isAttached } = await createOnce(
    context,
    'internet gateway',
    () => findGateway(ec2, own),
    () => createGateway(ec2, own),
  )
  if (!isAttached) await retryUntilVisible(context, id, () => attachGateway(ec2, id, own))
  return id
}

async function ensureRoutes(
  context: Context,
  own: OwnResource & { vpcId: string },
  routes: { gatewayId: string; subnetIds: readonly string[] },
): Promise<void> {
  const { ec2 } = context.aws
  const table = await createOnce(
    context,
    'route table',
    () => findRouteTable(ec2, own),
    () => createRouteTable(ec2, own),
  )
  await retryUntilVisible(context, table.id, () => routeToInternet(ec2, table, routes))
}
