import { groupRemarks } from '../../../runtime/name-ranges.ts'
import { pluralize } from '../../../runtime/pluralize.ts'
import { MISSING_SERVERS } from './etcd/missing-machines.ts'
import {
  type ClusterProbe,
  EXPECTED_LEASES,
  type LeaseProbe,
  LONGEST_LEASE_SECONDS,
} from './probes/cluster-script.ts'
import { findElections } from './probes/find-elections.ts'
import { answers, type NodeAnswer } from './probes/query-nodes.ts'
import { serversWith } from './probes/server-parts.ts'
import type { ServerProbe } from './probes/server-script.ts'
import { type Check, fail, pass, type Verdict, warn } from './verdict/check.ts'

export const leases: Check = {
  name: 'leases',
  concerns: ['kube-scheduler', 'kube-controller-manager', 'cloud-controller-manager'],
  claim:
    'The scheduler and both controller managers each have one leader, which renews its lease, and every server could take over.',
  settles: true,
  onHosts: true,
  worksIsolated: true,
  repairable: true,
  async run(facts) {
    const [probe, fromServers, nodes] = await Promise.all([
      facts.cluster(),
      facts.servers('apiserver'),
      facts.nodes(),
    ])
    const servers = serversWith('apiserver', nodes)
    const answered = answers(fromServers).map(({ node, answer }) => [answer.hostname, node.name] as const)
    // The host name of a server that did not answer is unknown, and a user's selection may leave out servers.
    const isComplete = answered.length === servers.length && !facts.context.isForeign
    const serverNames = servers.map(({ name }) => name)
    const elections = findElections(probe.leases, fromServers)
    const verdict = evaluateLeases(
      probe,
      serverNames,
      { names: new Map(answered), isComplete },
      elections.flatMap((one) => one.leases),
    )
    if (verdict.status === 'fail') return verdict
    const untested = [
      // The simulated RKE2 has no such programs, and its results are marked.
      ...(showsNoManager(fromServers) && !facts.context.standIns?.().includes('RKE2') ? [NO_MANAGER] : []),
      ...elections.flatMap(({ elsewhere }) =>
        elsewhere.map((lease) => `the lease ${lease}, which is outside kube-system`),
      ),
    ]
    const result = evaluateStandbys(fromServers, probe.leases.disabled) ?? severalActive(elections) ?? verdict
    return untested.length
      ? { ...result, detail: `${result.detail}; not tested: ${untested.join('; ')}`, untested }
      : result
  },
}

function severalActive(elections: ReturnType<typeof findElections>): Verdict | undefined {
  const names = elections.flatMap(({ component, active }) => (active > 1 ? component : []))
  if (!names.length) return undefined
  return warn(
    'no-election',
    `the servers elect no single leader for ${names.join(' and ')} (leader-elect), so there is no failover: several copies act at once, and may overfill nodes or create pods twice`,
    'With more than one server, remove leader-elect=false from the arguments of that component, and give it the same lease everywhere.',
    { reducesAvailability: true },
  )
}

const NO_MANAGER = 'whether every server could take over, because none runs these programs'

const showsNoManager = (servers: readonly NodeAnswer<ServerProbe>[]) =>
  answers(servers).every(({ answer: { managers } }) => managers && !Object.keys(managers).length)

/** Fails unless every server could take each lease. */
function evaluateStandbys(
  servers: readonly NodeAnswer<ServerProbe>[],
  disabled: ClusterProbe['leases']['disabled'] = {},
): Verdict | undefined {
  const all = answers(servers).map(({ node: { name }, answer: { managers = {} } }) => ({ name, managers }))
  // A server may do without a component, as long as another one could take over.
  const isExempt = (lease: string, name: string) =>
    disabled[lease]?.includes(name) && all.filter(({ managers }) => managers[lease] === '').length > 1
  // A program that no server runs must run elsewhere, since its lease is being renewed.
  const onServers = EXPECTED_LEASES.filter((lease) => all.some(({ managers }) => lease in managers))
  const faults = onServers.flatMap((lease) =>
    all.flatMap(({ name, managers }) => {
      const fault = managers[lease] ?? 'does not run'
      return fault && !isExempt(lease, name) ? { name, what: `${lease} ${fault}` } : []
    }),
  )
  if (!faults.length) return undefined
  const lines = groupRemarks(faults).map(({ names, what }) => `${what} on ${names}`)
  return fail(
    'no-standby',
    `not every server could take over: ${lines.join('; ')}`,
    'Read the log of that component there: /var/log/pods/kube-system_<component>-*. If its file in /var/lib/rancher/rke2/agent/pod-manifests is missing or was edited, systemctl restart rke2-server writes it again.',
    { evidence: lines, on: faults.map(({ name }) => name) },
  )
}

// Node clocks differ a little, even with NTP.
const SKEW_MS = 2_000

interface LeaseHosts {
  /** Node name by host name, of the servers that answered. */
  readonly names: ReadonlyMap<string, string>
  /** Whether these are all servers of the cluster. */
  readonly isComplete: boolean
}

/** A lease can't have two holders, and a holder that renews it is alive, whatever its Node says. */
export function evaluateLeases(
  { leases: read }: Pick<ClusterProbe, 'leases'>,
  servers: readonly string[],
  hosts: LeaseHosts = { names: new Map(), isComplete: true },
  expected: readonly string[] = EXPECTED_LEASES,
): Verdict {
  const leases = expected.map((name) => ({ name, ...evaluateLease(read, name, servers, hosts) }))
  const evidence = [
    ...leases.map(({ name, fault, holder }) => `${name}: ${fault ?? `held and renewed by ${holder}`}`),
    `API servers with a current identity lease: ${read.apiServers.join(', ') || 'none'}`,
  ]
  const bad = leases.filter(({ fault }) => fault)
  if (bad.length)
    return fail(
      'lease-invalid',
      bad.map(({ name, fault }) => `${name} ${fault}`).join('; '),
      'Read the log of that component on the servers: /var/log/pods/kube-system_<component>-*. Without a leader nothing is scheduled or repaired.',
      {
        evidence,
        ...(bad.every(({ holder }) => holder) ? { on: bad.map(({ holder = '' }) => holder) } : {}),
      },
    )
  const registered = `${pluralize(read.apiServers.length, 'API server')} ${read.apiServers.length === 1 ? 'has' : 'have'} registered for ${pluralize(servers.length, 'server')}`
  const nameOf = (host: string) => hosts.names.get(host) ?? host
  const present = read.apiServers.map(nameOf)
  const remedy = 'Check the API server on the server that is missing from the evidence.'
  // API servers have no identity leases without the feature gate APIServerIdentity.
  if (read.apiServers.length > 0 && read.apiServers.length < servers.length)
    return warn('api-server-missing', registered, remedy, {
      evidence,
      on: servers.filter((name) => !present.includes(name)),
      // When an API server starts, Kubernetes 1.35 deletes its old identity before it creates the new one.
      temporary: true,
    })
  if (read.apiServers.length > servers.length && hosts.isComplete)
    return warn(
      'api-server-extra',
      registered,
      'A deleted server is listed for another minute. If it persists, check that no old server is still running.',
      { evidence, on: [MISSING_SERVERS] },
    )
  return pass(
    leases.map(({ name, holder }) => `${name} on ${holder}`).join(', ') || 'no component needs a lease',
    { evidence },
  )
}

function evaluateLease(
  { list, firstAt, secondAt }: ClusterProbe['leases'],
  name: string,
  servers: readonly string[],
  { names, isComplete }: LeaseHosts,
): { holder?: string; fault?: string } {
  const lease = list.find((one) => one.name === name)
  if (!lease?.first.holder) return { fault: 'has no holder' }
  // The holder is NAME_uuid: the node name for RKE2's own components, the host name for those of Kubernetes.
  const host = lease.first.holder.replace(/_[^_]*$/, '')
  const holder = names.get(host) ?? host
  const fault =
    staleness(lease, firstAt, secondAt) ??
    (servers.includes(holder) || !isComplete
      ? undefined
      : `is held by ${holder}, which is not a server in this cluster`)
  return fault ? { holder, fault } : { holder }
}

function staleness(
  { name, duration, first, second }: LeaseProbe,
  firstAt: number,
  secondAt: number,
): string | undefined {
  const limit = duration * 1000 + SKEW_MS
  if (firstAt - first.renewed > limit)
    return `was renewed ${seconds(firstAt - first.renewed)} ago, but expires after ${duration} s`
  if (!second) return 'disappeared between two readings'
  if (second.holder !== first.holder || second.transitions !== first.transitions)
    return 'changed hands between two readings'
  const wasAwaited = EXPECTED_LEASES.includes(name) && duration <= LONGEST_LEASE_SECONDS
  if (wasAwaited && second.renewed <= first.renewed)
    return `was not renewed for ${seconds(secondAt - first.renewed)}`
  return undefined
}

const seconds = (milliseconds: number) => `${(milliseconds / 1000).toFixed(1)} s`
