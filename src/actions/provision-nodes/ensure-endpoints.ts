import type { Context } from '../../context/context.ts'
import { awaitWithinTimeout, retryUntilVisible } from '../../context/retry-until-visible.ts'
import { withRuleTags } from '../../context/with-rule-tags.ts'
import { type GroupRule, isSameRule } from '../../decisions/network/group-rules.ts'
import { names } from '../../decisions/state/names.ts'
import type { Tags } from '../../decisions/state/tags.ts'
import { enableDnsHostnames } from '../../platform/aws/closed-network.ts'
import { createEndpoint, createGatewayEndpoint, findOwnEndpoints } from '../../platform/aws/endpoints.ts'
import { authorizeRules } from '../../platform/aws/ingress-rules.ts'
import { retry } from '../../platform/aws/retry.ts'
import { ensureSecurityGroup } from '../../platform/aws/security-groups.ts'
import { runForEach, runTogether } from '../../platform/nodes/run-together.ts'
import { messageOf, UserError } from '../../runtime/errors.ts'
import { settingOf, thisStep } from '../../runtime/next-step.ts'
import { isIsolated } from '../../settings/table/spec.ts'
import type { Choice } from './choose-machines.ts'

/**
 * Creates the missing VPC endpoints and waits until all are available: an SSM agent that can't connect at its first attempt
 * waits for minutes before the next.
 */
export async function ensureEndpoints(
  context: Context,
  planned: Pick<Choice, 'network' | 'endpoints'>,
  { nodesGroup, tags }: { nodesGroup: string; tags: Tags },
): Promise<void> {
  if (!context.spec.createEndpoints && !isIsolated(context.spec)) return
  const choice = context.spec.createVpc ? await inOwnVpc(context, planned) : planned
  await runTogether(context, [
    (own) => ensureInterfaces(own, choice, { nodesGroup, tags }),
    (own) => ensureGateways(own, choice, tags),
  ])
  await awaitEndpoints(context)
}

/** Prepares the cluster's own VPC for endpoints. Those that exist already are left out. */
async function inOwnVpc(context: Context, { network, endpoints }: Pick<Choice, 'network' | 'endpoints'>) {
  const { aws, spec } = context
  const existing = await findOwnEndpoints(aws.ec2, spec.clusterName)
  const services = endpoints.services.filter(
    (name) => !existing.some(({ service, state }) => service === name && !state.startsWith('delet')),
  )
  if (services.length)
    await retryUntilVisible(context, network.vpcId, () => enableDnsHostnames(aws.ec2, network.vpcId))
  return { network, endpoints: { ...endpoints, services } }
}

async function ensureInterfaces(
  context: Context,
  { network: { vpcId, subnets }, endpoints: { services, zones } }: Pick<Choice, 'network' | 'endpoints'>,
  { nodesGroup, tags }: { nodesGroup: string; tags: Tags },
): Promise<void> {
  if (!services.length) return
  const { aws, spec, log } = context
  const name = names.endpointsSecurityGroup(spec.clusterName)
  const options = { name, description: `VPC endpoints of ${spec.clusterName}`, vpcId, tags }
  const group = await retryUntilVisible(context, name, () => ensureSecurityGroup(aws.ec2, options))
  const rule: GroupRule = {
    protocol: 'tcp',
    ports: [443, 443],
    source: nodesGroup,
    description: 'SSM agents of the nodes',
  }
  if (!group.rules.some((one) => isSameRule(one, rule)))
    await retryUntilVisible(context, name, () =>
      withRuleTags(context, tags, (own) => authorizeRules(aws.ec2, group.id, [rule], own)),
    )
  const subnetsOf = (service: string) =>
    subnets.flatMap(({ id, zone }) => (zones[service]?.includes(zone) ? id : []))
  const common = { vpcId, securityGroupId: group.id, name, tags }
  await runForEach(context, services, (serviceContext, service) =>
    retryTakenName(serviceContext, service, () =>
      retryUntilVisible(serviceContext, name, () =>
        createEndpoint(aws.ec2, { ...common, service, subnetIds: subnetsOf(service) }),
      ),
    ),
  )
  const used = new Set(services.flatMap(subnetsOf))
  log.info(`VPC endpoints in ${[...used].join(', ')}: ${services.join(', ')}`)
}

// AWS gives no figure. Users report some minutes (hashicorp/terraform-provider-aws, issue 17535).
const FREE_NAME_SECONDS = 5 * 60

/** A VPC keeps the private DNS name of an endpoint for some minutes after its deletion: one cluster may follow another. */
const retryTakenName = (context: Context, service: string, create: () => Promise<void>) =>
  retry(
    {
      ...context,
      what: `the private DNS name of ${service}`,
      withinSeconds: FREE_NAME_SECONDS,
      next: `The VPC gets this name from somewhere else, such as a private hosted zone for endpoints in another network. If the machines can reach those endpoints, set ${settingOf('create-endpoints', false)}.`,
    },
    (error) => /conflicting DNS domain/.test(messageOf(error)),
    create,
  )

async function ensureGateways(
  context: Context,
  { network: { vpcId }, endpoints: { gateways, tableIds } }: Pick<Choice, 'network' | 'endpoints'>,
  tags: Tags,
): Promise<void> {
  const { aws, spec, log } = context
  const name = names.endpointsSecurityGroup(spec.clusterName)
  await runForEach(context, gateways, (_, service) =>
    createGatewayEndpoint(aws.ec2, { service, vpcId, tableIds, name, tags }),
  )
  for (const service of gateways)
    log.info(`VPC endpoint in the route tables ${tableIds.join(', ')}: ${service}`)
}

async function awaitEndpoints(context: Context): Promise<void> {
  const { aws, spec } = context
  await awaitWithinTimeout(context, {
    what: 'VPC endpoints',
    next: `Check the endpoints in the VPC console, then run ${thisStep()} again.`,
    probe: async () => {
      const own = await findOwnEndpoints(aws.ec2, spec.clusterName)
      const failed = own.find(({ state }) => ['failed', 'rejected', 'expired'].includes(state))
      if (failed)
        throw new UserError(`create-endpoints: ${failed.id} (${failed.service}) is ${failed.state}`, {
          code: 'endpoint-failed',
          hint: `Delete this endpoint in the VPC console, then run ${thisStep()} again to create a new one.`,
        })
      const pending = own.filter(({ state }) => state !== 'available')
      return pending.length
        ? { notYet: pending.map(({ service }) => service).join(', ') }
        : { done: undefined }
    },
  })
}
