import { isTerminatedTarget, type TargetHealth } from '../../../decisions/balancer/target-health.ts'
import { TARGETS_HEALTHY_SECONDS } from '../../../decisions/failures/expected-time.ts'
import type { ClusterNode } from '../../../decisions/state/nodes.ts'
import type { BalancerSide, BalancerState } from '../../../platform/balancer/balancer.ts'
import { advice } from '../../../runtime/advice.ts'
import { step } from '../../../runtime/next-step.ts'
import { pluralize } from '../../../runtime/pluralize.ts'
import { firewalls } from './connections/pod-network.ts'
import type { BalancerProbe } from './probes/balancer-script.ts'
import { serversWith } from './probes/server-parts.ts'
import { type Check, fail, pass, skip, type Verdict } from './verdict/check.ts'

export const balancer: Check = {
  name: 'balancer',
  claim:
    'Every server is a healthy load balancer target, receives connections, and serves a ready API with a valid certificate.',
  settles: true,
  needsBalancer: true,
  worksIsolated: true,
  async run(facts) {
    const [state, nodes] = await Promise.all([facts.balancer(), facts.nodes()])
    if (!state)
      return skip(
        facts.context.isForeign
          ? 'no AWS Network Load Balancer forwards to port 6443 on these servers'
          : 'this cluster has no load balancer',
      )
    return evaluateBalancer(state, await facts.throughBalancer(state), serversWith('apiserver', nodes))
  },
}

export function evaluateBalancer(
  { targets, sides, isForApiOnly }: Pick<BalancerState, 'targets' | 'sides' | 'isForApiOnly'>,
  probe: BalancerProbe,
  servers: readonly ClusterNode[],
): Verdict {
  const evidence = [
    ...(targets ?? []).map((target) => describeTarget(target, servers)),
    ...(sides ?? []).map(describeSide),
    ...probe.addresses.map(describeAddress),
    `${pluralize(probe.certificates, 'server')} responded in ${pluralize(probe.connections, 'connection')} from ${probe.from}, ${probe.refused} failed`,
  ]
  // A replaced server is not counted: its replacement is.
  const considered = targets?.filter((target) => !isTerminatedTarget(target, servers))
  const healthy = considered ? `${pluralize(considered.length, 'target')} healthy, ` : ''
  const responding = pluralize(probe.addresses.length, 'address responds', 'addresses respond')
  const verdict =
    (considered && evaluateTargets(considered, servers)) ??
    (sides && (evaluateSides(sides) ?? evaluateUpstreams(sides, servers))) ??
    evaluateAddresses(probe, servers, isForApiOnly) ??
    evaluateSpread(probe, servers) ??
    pass(`${healthy}${responding}, ${probe.certificates} of ${pluralize(servers.length, 'server')} reached`)
  return { ...verdict, evidence }
}

function evaluateTargets(
  targets: readonly TargetHealth[],
  servers: readonly ClusterNode[],
): Verdict | undefined {
  const ports = [...new Set(targets.map(({ port }) => port))]
  if (!ports.length)
    return fail(
      'no-targets',
      'the load balancer has no targets',
      `Run ${step('provision-nodes')} again to register the servers.`,
    )
  const registered = targets.filter(({ state }) => state !== 'draining')
  const missing = servers.flatMap(({ instanceId, name }) =>
    ports
      .filter((port) => !registered.some((one) => one.instanceId === instanceId && one.port === port))
      .map((port) => `${name}:${port}`),
  )
  if (missing.length)
    return fail(
      'target-missing',
      `not a target: ${missing.join(', ')}`,
      `An interrupted upgrade can leave a server out of the load balancer. Run ${step('provision-nodes')} again to register the servers.`,
    )
  const unhealthy = targets.filter(({ state }) => state !== 'healthy')
  if (!unhealthy.length) return undefined
  return fail(
    'target-unhealthy',
    `not healthy: ${unhealthy.map((one) => describeTarget(one, servers)).join('; ')}`,
    remedyFor(unhealthy),
    // AWS needs minutes to register a target: retry for that long.
    unhealthy.every(({ state }) => state === 'initial')
      ? { settlesWithin: LONGEST_REGISTRATION }
      : { on: unhealthy.map(({ instanceId }) => nameOf(instanceId, servers)), ...recoveryOf(unhealthy) },
  )
}

/** A server that starts after the first health checks is unhealthy until it has passed enough of them. */
function recoveryOf(unhealthy: readonly TargetHealth[]): { settlesWithin?: number } {
  const longest = Math.max(...unhealthy.map(({ healthySeconds = 0 }) => healthySeconds))
  return longest ? { settlesWithin: longest + 60 } : {}
}

const [, LONGEST_REGISTRATION] = TARGETS_HEALTHY_SECONDS

function remedyFor(unhealthy: readonly TargetHealth[]): string {
  if (unhealthy.some(({ state }) => state === 'unused'))
    return 'Add a subnet in the target’s zone to the load balancer. The target can’t become healthy without it.'
  if (unhealthy.some(({ state }) => state === 'initial'))
    return `AWS usually registers a target within ${LONGEST_REGISTRATION / 60} minutes. Then run ${step('verify-ha')} again.`
  return advice({
    local:
      'Check that the API server responds on port 6443 and accepts TLS 1.2, and that the server’s firewall allows that port.',
    aws: 'Check that the API server responds on port 6443 and accepts TLS 1.2, and that the servers’ security group allows 6443 from the load balancer’s security group. Clusters created with health-check: classic are checked without TLS.',
    own: 'Check that the API server responds on port 6443, and that the servers’ firewalls allow that port from both load balancers.',
  })
}

const nameOf = (id: string, servers: readonly ClusterNode[]) =>
  servers.find(({ instanceId }) => instanceId === id)?.name ?? id

function evaluateAddresses(
  { addresses }: BalancerProbe,
  servers: readonly ClusterNode[],
  isForApiOnly = false,
): Verdict | undefined {
  if (!addresses.length)
    return fail(
      'name-unresolved',
      'the load balancer’s DNS name does not resolve',
      `The load balancer is still being created, or was deleted. Wait a minute, or run ${step('provision-nodes')} again.`,
    )
  const bad = addresses.filter(({ api, supervisor }) => api !== 200 || (!isForApiOnly && supervisor !== 200))
  if (!bad.length) return undefined
  // Any server may have sent the bad response, unless it is about certificates.
  const on = bad.some(isRefused) ? [] : [servers.map(({ name }) => name)]
  const addressList = bad.map(({ ip }) => ip).join(', ')
  return fail('bad-response', `bad response through ${addressList}`, remedyThrough(bad), { on })
}

const isRefused = ({ api, error }: BalancerProbe['addresses'][number]) =>
  [401, 403].includes(api) || /certificate|client cert|SSL|TLS/i.test(error)

function remedyThrough(bad: BalancerProbe['addresses']): string {
  if (bad.every(({ api }) => api === 200))
    return 'The API responds, but RKE2’s supervisor (9345) does not. RKE2 is stopped on a server whose etcd and API server are still running. Run systemctl start rke2-server on the server that the api check names.'
  if (bad.some(({ api, error }) => [401, 403].includes(api) || /client cert/i.test(error)))
    return 'The connecting node’s kubelet certificate is missing or was rejected. rke2 certificate check shows its expiry, and restarting RKE2 renews it.'
  if (bad.some(({ error }) => /certificate|SSL|TLS/i.test(error)))
    return 'The servers’ certificate is not valid for the load balancer’s name. Add the name to tls-san on every server.'
  if (bad.some(({ api }) => api >= 500))
    return 'An API server behind the load balancer is not ready. See the etcd and api checks.'
  return `Check that the servers are healthy, and that 6443 and 9345 are open in ${firewalls()}.`
}

function evaluateSpread(
  { certificates, connections }: BalancerProbe,
  servers: readonly ClusterNode[],
): Verdict | undefined {
  if (certificates >= servers.length) return undefined
  return fail(
    'servers-unreached',
    `only ${certificates} of ${pluralize(servers.length, 'server')} responded in ${pluralize(connections, 'connection')}`,
    'Check that each server accepts connections from the load balancer, and that cross-zone load balancing is on if it is an AWS load balancer.',
    { on: [servers.map(({ name }) => name)] },
  )
}

function describeTarget(target: TargetHealth, servers: readonly ClusterNode[]): string {
  const name = nameOf(target.instanceId, servers)
  const why = [target.reason, target.description].filter(Boolean).join(', ')
  return `${name}:${target.port} ${target.state}${why ? ` (${why})` : ''}`
}

const describeAddress = ({ ip, api, supervisor, error }: BalancerProbe['addresses'][number]) =>
  `${ip}: 6443 ${api || 'no answer'}, 9345 ${supervisor || 'no answer'}${error ? ` (${error})` : ''}`

/** Fails if one of the load balancer's two machines could not take over from the other; otherwise undefined. */
function evaluateSides(sides: readonly BalancerSide[]): Verdict | undefined {
  const namesOf = (is: (side: BalancerSide) => boolean) => sides.filter(is).map(({ name }) => name)
  if (sides.length < 2)
    return fail(
      'no-standby',
      `${sides[0]?.name ?? ''} is the only load balancer machine`,
      `Add a second machine with ${step('invite-machines')}, then run ${step(['provision-nodes', 'join-servers'])} again.`,
    )
  const silent = namesOf(({ answer }) => !answer)
  if (silent.length)
    return fail(
      'no-answer',
      `no answer from ${silent.join(' and ')}`,
      'Start the machine or its SSM agent. Until then, the load balancer has no standby.',
    )
  const stopped = namesOf(({ answer }) => !(answer?.nginx && answer.keepalived))
  if (stopped.length)
    return fail(
      'balancer-stopped',
      `nginx or keepalived is not running on ${stopped.join(' and ')}`,
      `Run ${step('join-servers')} again to configure and start both. If they stop again, read journalctl -u rke2-action-nginx -u rke2-action-keepalived there.`,
    )
  const active = namesOf(({ answer }) => answer?.active === true)
  if (active.length > 1)
    return fail(
      'both-active',
      `${active.join(' and ')} both have the floating address`,
      'The two machines don’t receive each other’s packets. Allow IP protocol 112 (VRRP) between them.',
    )
  if (!active.length)
    return fail(
      'none-active',
      'no load balancer machine has the floating address',
      'The address is released while no API server is ready. See the etcd and api checks.',
    )
  return undefined
}

function evaluateUpstreams(
  sides: readonly BalancerSide[],
  servers: readonly ClusterNode[],
): Verdict | undefined {
  const missing = servers.flatMap(({ name, privateIp }) => {
    const without = sides.filter(({ answer }) => !answer?.servers.includes(privateIp))
    return without.length ? [`${name} on ${without.map((side) => side.name).join(' and ')}`] : []
  })
  if (!missing.length) return undefined
  return fail(
    'upstream-missing',
    `missing from the nginx configuration: ${missing.join(', ')}`,
    `An interrupted upgrade can leave a server out of the load balancer. Run ${step('join-servers')} again to add every server that has joined.`,
  )
}

function describeSide({ name, answer }: BalancerSide): string {
  if (!answer) return `${name}: no answer`
  const { nginx, keepalived, active } = answer
  const state = (program: string, runs: boolean) => `${program} ${runs ? 'runs' : 'is not running'}`
  return `${name}: ${active ? 'active' : 'standing by'}, ${state('nginx', nginx)}, ${state('keepalived', keepalived)}`
}
