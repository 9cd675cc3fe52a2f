import { runningButOfflineAdvice } from '../../decisions/failures/machine-advice.ts'
import { names } from '../../decisions/state/names.ts'
import type { ClusterNode } from '../../decisions/state/nodes.ts'
import { type Tags, tagKeys, validName } from '../../decisions/state/tags.ts'
import { unstoredRouterId } from '../../migrations/unstored-router-id.ts'
import type { AwsClients } from '../../platform/aws/clients.ts'
import { findParameters, tagParameter } from '../../platform/aws/parameters.ts'
import type { Balancer, BalancerReach, BalancerSide } from '../../platform/balancer/balancer.ts'
import { answersOf, failureOf, nodeAnswersOf } from '../../platform/nodes/node-failure.ts'
import { throwAll, UserError } from '../../runtime/errors.ts'
import { thisStep } from '../../runtime/next-step.ts'
import { withoutControlCharacters } from '../../runtime/printable-text.ts'
import { keepalivedConfig } from './keepalived-config.ts'
import type { PairValues } from './machine-facts.ts'
import { nginxConfig } from './nginx-config.ts'
import { findOwn } from './own-machines.ts'
import { awaitBalancer, checkSide, configureBalancer, proveCheck, publishIdentity } from './pair-scripts.ts'

/** One of the two machines. */
interface Side {
  readonly instanceId: string
  readonly name: string
  readonly address: string
  readonly online: boolean
}

interface BalancerPair extends PairValues {
  readonly idleTimeout: number
  readonly sides: readonly Side[]
}

/** Undefined for a machine that is not yet part of a pair. */
export function readPairValues(tags: Tags): PairValues | undefined {
  const { [tagKeys.balancerAddress]: address, [tagKeys.balancerRouterId]: routerId } = tags
  return address ? { address, routerId: Number(routerId) || unstoredRouterId(address) } : undefined
}

/** Two of the user's own machines with nginx and keepalived, which provision-nodes has installed and tagged. */
export async function findPair(aws: AwsClients, cluster: string): Promise<Balancer | undefined> {
  const machines = (await findOwn(aws, cluster, ['balancer'])).filter(
    ({ tags }) => tags[tagKeys.balancerAddress],
  )
  const [first] = machines
  const values = first && readPairValues(first.tags)
  if (!values) return undefined
  const { address } = values
  const sides = machines.map(({ id, hostname, online, tags, ...machine }) => ({
    instanceId: id,
    online,
    name: validName(tags[tagKeys.hostname]) || hostname,
    address: tags[tagKeys.address] ?? machine.address,
  }))
  const pair = { ...values, sides, idleTimeout: Number(first.tags[tagKeys.balancerTimeout]) }
  return {
    name: sides.map(({ name }) => name).join(' and '),
    host: address,
    joinAddress: address,
    readState: async ({ runner }) => ({
      dnsName: address,
      // Each side is also tested at its own address: the floating address shows only the active one.
      addresses: [address, ...sides.map((side) => side.address)],
      sides: await checkSides(runner, pair),
    }),
    passTo: (reach, servers) => passTo(reach, pair, servers),
    assertFailover: (reach) => assertFailover(reach, pair),
  }
}

async function checkSides(
  runner: BalancerReach['runner'],
  { address, sides }: BalancerPair,
): Promise<BalancerSide[]> {
  const online = sides.filter((side) => side.online)
  const outcomes = online.length ? await runner.run(checkSide(address), online) : []
  return sides.map(({ name, instanceId }) => {
    const outcome = outcomes.find(({ node }) => node.instanceId === instanceId)
    return { name, instanceId, ...(outcome?.ok ? { answer: outcome.answer } : {}) }
  })
}

// The address moves within seconds, but a server under load may answer late.
const ANSWER_SECONDS = 60

/**
 * Configures both sides to pass connections to these servers. Existing connections stay open.
 * @throws UserError if neither side works, or the floating address doesn't answer
 */
async function passTo(
  reach: BalancerReach,
  pair: BalancerPair,
  servers: readonly ClusterNode[],
): Promise<void> {
  const [first] = servers
  if (!first) return
  const identity = await ensureIdentity(reach, first)
  const nginx = nginxConfig({
    servers: servers.map(({ privateIp }) => privateIp),
    idleTimeout: pair.idleTimeout,
  })
  const hasChanged = await configureSides(reach, pair, { nginx, identity })
  await awaitAnswer(reach, pair, first)
  if (hasChanged)
    reach.log.info(`${pair.address} passes connections to ${servers.map(({ name }) => name).join(', ')}`)
}

/**
 * Configures the sides, and returns whether any has changed. One that fails or is offline gets a warning.
 * @throws UserError if neither side works
 */
async function configureSides(
  { runner, log }: BalancerReach,
  pair: BalancerPair,
  { nginx, identity }: { nginx: string; identity: string },
): Promise<boolean> {
  const configure = async (side: Side) => {
    const peer = pair.sides.find((other) => other !== side)
    const script = configureBalancer({
      nginx,
      identity,
      floating: pair.address,
      ownAddress: side.address,
      keepalived: keepalivedConfig({ ...pair, own: side.address, peer: peer?.address }),
    })
    return runner.run(script, [side])
  }
  const online = pair.sides.filter((side) => side.online)
  const offline = pair.sides.filter((side) => !side.online).map(({ name }) => name)
  if (!online.length)
    throw new UserError(`no machine of the load balancer is online: ${offline.join(', ')}`, {
      code: 'balancer-offline',
      hint: `Start one of them, then run ${thisStep()} again. ${runningButOfflineAdvice()}`,
    })
  const outcomes = (await Promise.all(online.map(configure))).flat()
  const failures = outcomes.flatMap(failureOf)
  if (failures.length === outcomes.length) throwAll(failures)
  for (const failure of failures) log.warning(failure.message)
  if (offline.length)
    log.warning(
      `${offline.join(', ')} of the load balancer is offline, so nothing replaces the other machine. Start it, then run ${thisStep()} again.`,
    )
  return outcomes.some((outcome) => outcome.ok && outcome.answer.changed)
}

// keepalived starts a check every second, and one may take 15 s on a busy machine.
const PROOF_SECONDS = 30

/** Tests only the sides that are online, so that an offline one can't block a repair. The check `balancer` reports that one. */
async function assertFailover(
  { runner }: Pick<BalancerReach, 'runner'>,
  { sides }: BalancerPair,
): Promise<void> {
  const online = sides.filter((side) => side.online)
  if (!online.length) return
  const proofs = nodeAnswersOf(await runner.run(proveCheck(PROOF_SECONDS), online))
  const faults = proofs.flatMap(({ node, answer }) => {
    const fault = findFailoverFault(answer)
    return fault ? `${node.name}: ${fault}` : []
  })
  if (faults.length)
    throw new UserError(`the load balancer can’t fail over\n${faults.join('\n')}`, {
      code: 'balancer-without-failover',
      hint: `On that machine, bash -x /var/lib/rke2-action/balancer/check-api shows what the check does. It needs curl and flock, and must reach port 6443 of the servers. Repair the machine, then run ${thisStep()} again.`,
    })
}

function findFailoverFault(proof: Record<'ran' | 'passed' | 'failed', boolean> & { log: string }) {
  const lines = proof.log.split('\n').map(withoutControlCharacters).join(' | ')
  const log = lines && `. keepalived’s log ends with: ${lines}`
  if (!proof.ran) return `keepalived did not run its health check within ${PROOF_SECONDS} s${log}`
  if (!proof.passed) return `its health check never passes, so it can’t take the address${log}`
  if (!proof.failed)
    return `its health check passes without nginx, so it would never give up the address${log}`
  return undefined
}

/** The client certificate for the pair's health checks. @returns the parameter that contains it */
async function ensureIdentity(
  { aws, runner, cluster, tags, spec }: BalancerReach,
  server: ClusterNode,
): Promise<string> {
  const parameter = names.balancerIdentity(cluster)
  if ((await findParameters(aws.ssm, names.parameters(cluster))).includes(parameter)) return parameter
  answersOf(await runner.run(publishIdentity({ parameter, tags, kmsKey: spec.kmsKey }), [server]))
  // A server may not set the expiry.
  await tagParameter(aws.ssm, parameter, tags)
  return parameter
}

async function awaitAnswer(
  { runner }: BalancerReach,
  pair: BalancerPair,
  server: ClusterNode,
): Promise<void> {
  const [answer] = answersOf(await runner.run(awaitBalancer(pair.address, ANSWER_SECONDS), [server]))
  if (!answer?.error) return
  const sides = pair.sides.map(({ name }) => name).join(' and ')
  throw new UserError(`${server.name} gets no answer through ${pair.address}: ${answer.error}`, {
    code: 'balancer-unreachable',
    hint: `Read journalctl -u rke2-action-keepalived -u rke2-action-nginx on ${sides}. Firewalls must let 6443 and 9345 pass from them to the servers, and the IP protocol 112 between the two.`,
  })
}
