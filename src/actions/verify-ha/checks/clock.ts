import { onlyInEc2 } from '../../../runtime/advice.ts'
import { groupedEvidence, groupLines, groupRemarks, type Remark } from '../../../runtime/name-ranges.ts'
import type { NodeProbe } from './probes/node-script.ts'
import { answers, type NodeAnswer } from './probes/query-nodes.ts'
import type { ServerProbe } from './probes/server-script.ts'
import { type Check, fail, noAnswer, pass, skip, type Verdict, warn } from './verdict/check.ts'

export const clock: Check = {
  name: 'clock',
  claim: 'All node clocks agree to within a second.',
  settles: true,
  onHosts: true,
  worksIsolated: true,
  async run(facts) {
    const [servers, nodes] = await Promise.all([facts.servers('etcd'), facts.network()])
    return evaluateClock(servers, nodes)
  },
}

// etcd warns about a larger clock difference (rafthttp).
const LIMIT_MS = 1_000
// An API server rejects tokens that another one has issued "later" than this: "token is not valid yet" (the leeway of go-jose).
const TOKEN_LIMIT_MS = 60_000

export function evaluateClock(
  servers: readonly NodeAnswer<ServerProbe>[],
  nodes: readonly NodeAnswer<NodeProbe>[],
): Verdict {
  if (nodes.length === 1) return skip('there is only one node')
  const agents = nodes.filter(({ node }) => node.role === 'agent' || node.lacks === 'etcd')
  const ofServers = servers.map(({ node }) => ({
    name: node.name,
    ms: aheadOfOthers(node.privateIp, servers),
  }))
  const ofAgents = answers(agents).map(({ node, answer }) => ({ name: node.name, ms: answer.clockMs }))
  // A single server has no other server to compare its clock with.
  const all = [...(servers.length > 1 ? ofServers : []), ...ofAgents]
  const evidence = groupedEvidence(all.map(toRemark))
  const wrongServers = wrong(ofServers)
  // If a server's clock is wrong, the agents' clocks look wrong too.
  const skewed = wrongServers.length ? wrongServers : wrong(ofAgents)
  const detail = groupLines(skewed.map(toRemark)).slice(0, SHOWN).join('; ')
  if (wrongServers.some(({ ms }) => Math.abs(ms ?? 0) > TOKEN_LIMIT_MS))
    return fail('tokens-rejected', `${detail}; API servers reject each other’s tokens`, remedy(), {
      evidence,
    })
  const incomplete = noAnswer([...servers, ...agents]) ?? notCompared(all, evidence)
  if (incomplete) return incomplete
  if (skewed.length) return warn('clock-skew', detail, remedy(), { evidence })
  const largest = Math.max(...ofServers.map(({ ms }) => Math.abs(ms ?? 0)))
  return pass('all node clocks agree to within a second', {
    evidence,
    figures:
      servers.length > 1 ? [{ name: 'largest difference of servers', value: largest, unit: 'ms' }] : [],
  })
}

function notCompared(all: readonly Offset[], evidence: readonly string[]): Verdict | undefined {
  const unknown = all.filter(({ ms }) => ms === undefined || ms === null)
  if (!unknown.length) return undefined
  return fail(
    'clock-unknown',
    `could not compare the clock of ${groupRemarks(unknown.map(({ name }) => ({ name, what: '' })))[0]?.names}`,
    'Clocks are read through ports 2380 and 6443 on the servers. See the etcd, api and ports checks.',
    { evidence, on: unknown.map(({ name }) => name), undecided: true },
  )
}

const SHOWN = 4
const remedy = () =>
  `Run timedatectl set-ntp true on these nodes. timedatectl then shows whether the clock is synchronized.${onlyInEc2(' AWS has a time server at 169.254.169.123, which needs no open port.')}`

interface Offset {
  readonly name: string
  readonly ms: number | null | undefined
}

const wrong = (offsets: readonly Offset[]) => offsets.filter(({ ms }) => Math.abs(ms ?? 0) > LIMIT_MS)

const toRemark = ({ name, ms }: Offset): Remark => ({ name, what: describe(ms) })

function describe(ms: Offset['ms']): string {
  if (ms === undefined || ms === null) return 'unknown'
  if (Math.abs(ms) <= LIMIT_MS) return 'within a second'
  return `${(Math.abs(ms) / 1000).toFixed(1)} s ${ms > 0 ? 'ahead' : 'behind'}`
}

/** How far a clock is ahead: the lower median of what other servers see. It is right if most clocks are. */
function aheadOfOthers(address: string, servers: readonly NodeAnswer<ServerProbe>[]): number | undefined {
  const seen = answers(servers)
    .flatMap(({ answer }) => answer.clocks.filter((one) => one.of === address).map(({ aheadMs }) => aheadMs))
    .toSorted((one, other) => Math.abs(one) - Math.abs(other))
  return seen[Math.floor((seen.length - 1) / 2)]
}
