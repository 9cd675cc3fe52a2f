import { leftoverNodesAdvice, showsEveryMachine } from '../../../decisions/failures/last-resort.ts'
import { registerAgainAdvice } from '../../../decisions/failures/machine-advice.ts'
import type { ClusterNode, ClusterNodes, MachineCounts } from '../../../decisions/state/nodes.ts'
import { RESPELLED_REMEDY, sortOutRounded } from '../../../migrations/rounded-labels.ts'
import { advice } from '../../../runtime/advice.ts'
import { distinct } from '../../../runtime/distinct.ts'
import {
  firstLines,
  formatNames,
  groupedEvidence,
  type Remark,
  shorten,
} from '../../../runtime/name-ranges.ts'
import { step } from '../../../runtime/next-step.ts'
import { isOrAre, pluralize } from '../../../runtime/pluralize.ts'
import { type ExpectedNodes, expectedNodes } from '../../../settings/values/labels-and-taints.ts'
import { MISSING_SERVERS, missingMachines } from './etcd/missing-machines.ts'
import { type ClusterProbe, describeLabelsAndTaints, type ProbedNodeGroup } from './probes/cluster-script.ts'
import { type Check, type FailOptions, fail, pass, type Verdict, warn } from './verdict/check.ts'

export const nodes: Check = {
  name: 'nodes',
  concerns: ['kubelet', 'cloud-controller-manager'],
  claim:
    'Every requested machine is a Ready node with the expected roles, labels, taints and version, and there are no other nodes.',
  settles: true,
  onHosts: true,
  async run(facts) {
    const [probe, machines, wanted] = await Promise.all([facts.cluster(), facts.nodes(), facts.wanted()])
    const expected = expectedNodes(facts.context.labelsAndTaints, machines)
    return evaluateNodes(probe, machines, { expected, wanted, isForeign: facts.context.isForeign })
  },
}

const SERVER_ROLES = ['control-plane', 'etcd']
// RKE2 itself gives agents no role.
const OUR_AGENT_ROLES = ['worker']

interface Expectations {
  /** The labels and taints that the script compared with. */
  readonly expected: readonly ExpectedNodes[]
  readonly wanted?: MachineCounts | undefined
  /** Whether another tool has created the cluster. */
  readonly isForeign?: boolean | undefined
}

export function evaluateNodes(
  probe: ClusterProbe,
  { servers, agents }: ClusterNodes,
  { expected, wanted, isForeign }: Expectations,
): Verdict {
  const groups = probe.nodes.flatMap((group) => byExpectation(group, expected))
  const missing = missingMachines({ servers, agents }, wanted)
  const machines = [...servers, ...agents]
  const remarks = faultsOfAll(groups, machines, { expected, isForeign })
  const faults = [...missing.faults, ...remarks.map(({ name, what }) => `${name} ${what}`)]
  const complete = new Set(
    groups.flatMap(({ names, lacks, respelled }) => (lacks.length || respelled.length ? [] : names)),
  )
  const evidence = [
    ...firstLines(probe.nodes.map(describe)),
    ...firstLines(expected.flatMap((some) => describeRequested(some, complete))),
  ]
  const versions = [...new Set(groups.map(({ version }) => version))]
  if (!machines.length)
    return fail(
      'no-nodes',
      'the cluster has no machines',
      'Check cluster-name and aws-region, or create the cluster first.',
    )
  const remedy = missing.faults.length ? missing.remedy : remedyFor(remarks)
  if (faults.length)
    return fail('nodes-faulty', shorten(faults, SHOWN), remedy, {
      evidence: [...evidence, ...missing.faults, ...groupedEvidence(remarks)],
      ...originOf(remarks, missing),
    })
  if (versions.length > 1)
    return warn(
      'versions-differ',
      `versions differ: ${versions.join(', ')}`,
      'Finish the upgrade. Agents may only be older than servers during an upgrade.',
      { evidence },
    )
  const respelled = groups.flatMap(({ names, respelled }) =>
    respelled.map((one) => `${formatNames(names)}: ${one}`),
  )
  if (respelled.length)
    return warn('labels-respelled', shorten(respelled, SHOWN), RESPELLED_REMEDY, { evidence })
  const cordoned = groups.flatMap((group) => (group.cordoned ? group.names : []))
  if (cordoned.length)
    return warn(
      'nodes-cordoned',
      `${formatNames(cordoned)} ${isOrAre(cordoned.length)} cordoned`,
      'No new pods are scheduled there until you run kubectl uncordon.',
      { evidence },
    )
  return pass(
    `${pluralize(servers.length, 'server')} and ${pluralize(agents.length, 'agent')} Ready, ${versions[0]}`,
    { evidence },
  )
}

/** Splits nodes that lack something by what is expected of them, since an index means another label for each. */
function byExpectation(group: ProbedNodeGroup, expected: readonly ExpectedNodes[]) {
  if (!group.lacks.length) return [{ ...group, respelled: [] }]
  const members = new Set(group.names)
  return expected
    .map((some) => ({
      ...group,
      names: some.names.filter((name) => members.has(name)),
      ...sortOutRounded(some, group.lacks),
    }))
    .filter(({ names }) => names.length)
}

/**
 * The kinds of a node's faults:
 * - unselected: its machine was not selected
 * - deleted: its machine does not exist, or not in this cluster
 * - away: it does not report, for which the machine or RKE2 may be the reason
 * - wrong: anything else
 */
interface NodeFault extends Remark {
  readonly kind: 'unselected' | 'deleted' | 'away' | 'wrong'
  readonly remedy: Remedy
  readonly isServer?: boolean
}

const NEVER_JOINED =
  'If the machine never joined, read its journalctl -u rke2-agent (or rke2-server). The usual causes are the token, port 9345 and the node name.'

/** Only the first remedy that applies is shown, since it may fix the other faults too. */
const REMEDIES = {
  select: () => 'Select the machines of all nodes, so that they can be checked.',
  removeLeftovers: leftoverNodesAdvice,
  findMachine: () =>
    advice({
      aws: 'Find out where this node runs, because AWS does not list its machine in this cluster. If you removed the machine’s tags, restore them.',
      own: `Find out where this node runs, because its machine is not registered for this cluster. ${registerAgainAdvice()}`,
      local: 'Find out what has created this Node, because it is none of the sandboxes of this cluster.',
    }),
  registerServer: () => `If its Node was deleted, run ${step('join-servers')}. ${NEVER_JOINED}`,
  registerAgent: () => `If its Node was deleted, run ${step('join-agents')}. ${NEVER_JOINED}`,
  readJournal: () => `If the Node of an agent was deleted, restart rke2-agent there. ${NEVER_JOINED}`,
  checkService: () =>
    'The kubelet stops when RKE2 stops. Run systemctl status rke2-agent (or rke2-server) on that machine. If RKE2 runs, check that the machine still has its address, and can reach the servers.',
  describeUnready: () =>
    'Run kubectl describe node NAME to see why. A node is not Ready until Cilium runs on it.',
  label: () =>
    `If the setting has changed, run ${step('cluster')}. Otherwise, restore it with kubectl label node or kubectl taint node.`,
  joinAgents: () => `Run ${step('join-agents')} again to set the agents’ role label.`,
  describe: () => 'Run kubectl describe node NAME for details.',
} satisfies Record<string, (names: string[]) => string>

type Remedy = keyof typeof REMEDIES

function remedyFor(faults: readonly NodeFault[]): string {
  const [first = 'describe'] = (Object.keys(REMEDIES) as Remedy[]).filter((one) =>
    faults.some(({ remedy }) => remedy === one),
  )
  return REMEDIES[first](faults.filter(({ remedy }) => remedy === first).map(({ name }) => name))
}

/** Links this failure to others, so that the report shows the cause first: which failures may explain it, and which nodes it breaks. */
function originOf(faults: readonly NodeFault[], missing: ReturnType<typeof missingMachines>): FailOptions {
  const namesWith = (kind: NodeFault['kind']) =>
    distinct(faults.filter((fault) => fault.kind === kind).map(({ name }) => name))
  const hasServer = faults.some(({ kind, isServer }) => kind === 'unselected' && isServer)
  const servers = hasServer || missing.lacksServers ? [MISSING_SERVERS] : []
  if (namesWith('unselected').length)
    return {
      cause: 'selection',
      breaks: [...namesWith('unselected'), ...servers],
      ...(faults.every(({ kind }) => kind === 'unselected') ? { undecided: true } : {}),
    }
  if (missing.faults.length || namesWith('deleted').length)
    return { cause: 'machine', breaks: [...namesWith('deleted'), ...servers] }
  const on = namesWith('wrong').length ? [] : namesWith('away')
  return { on, cause: 'kubelet', breaks: namesWith('away') }
}

function faultsOfAll(
  groups: readonly ProbedNodeGroup[],
  machines: readonly ClusterNode[],
  { expected, isForeign }: Expectations,
): NodeFault[] {
  const agentRoles = isForeign ? [] : OUR_AGENT_ROLES
  const registered = new Map(groups.flatMap((group) => group.names.map((name) => [name, group] as const)))
  const expectedOf = new Map(
    expected.flatMap((some) => some.names.map((name) => [name, describeLabelsAndTaints(some)] as const)),
  )
  const faults = machines.flatMap((machine): NodeFault[] => {
    const { name, role } = machine
    const group = registered.get(name)
    const register = role === 'server' ? 'registerServer' : 'registerAgent'
    const remedy = isForeign ? 'readJournal' : register
    if (!group) return [{ name, what: 'is not registered', kind: 'away', remedy }]
    const wrong = faultsOf(group, machine, agentRoles, expectedOf.get(name))
    return [
      ...absenceOf(group, machine).map((fault) => ({ name, kind: 'away' as const, ...fault })),
      ...wrong.map((fault) => ({ name, kind: 'wrong' as const, ...fault })),
    ]
  })
  const names = new Set(machines.map(({ name }) => name))
  const unexpected = [...registered].filter(([name]) => !names.has(name))
  return [
    ...faults,
    ...unexpected.map(([name, { ready, stale, roles }]): NodeFault => {
      const isServer = roles.includes('control-plane')
      if (isForeign) return { name, what: 'was not selected', kind: 'unselected', remedy: 'select', isServer }
      const but = 'is registered, but'
      return stale && ready !== 'True' && showsEveryMachine(machines)
        ? { name, what: `${but} its machine no longer exists`, kind: 'deleted', remedy: 'removeLeftovers' }
        : { name, what: `${but} matches no machine in this cluster`, kind: 'deleted', remedy: 'findMachine' }
    }),
  ]
}

type NodeProblem = Pick<NodeFault, 'what' | 'remedy'>

/** Signs that a node does not report. */
function absenceOf({ ready, stale }: ProbedNodeGroup, { state }: ClusterNode): NodeProblem[] {
  const faults: NodeProblem[] = []
  if (state !== 'running') faults.push({ what: `is ${state}`, remedy: 'describe' })
  // A running kubelet reports False itself; Kubernetes sets Unknown when the kubelet is silent.
  if (ready !== 'True')
    faults.push({
      what: `is not Ready (${ready})`,
      remedy: ready === 'False' ? 'describeUnready' : 'checkService',
    })
  // Ready stays True for 50 s after the kubelet has died; its lease expires sooner.
  else if (stale) faults.push({ what: 'is Ready, but its kubelet stopped reporting', remedy: 'checkService' })
  return faults
}

function faultsOf(
  group: ProbedNodeGroup,
  { role, lacks }: ClusterNode,
  agentRoles: readonly string[],
  expected: readonly string[] = [],
): NodeProblem[] {
  const faults: NodeProblem[] = []
  const add = (what: string, remedy: Remedy = 'describe') => faults.push({ what, remedy })
  const isServer = role === 'server'
  const serverRoles = lacks ? [lacks === 'etcd' ? 'control-plane' : 'etcd'] : SERVER_ROLES
  const roles = (isServer ? serverRoles : agentRoles).filter((name) => !group.roles.includes(name))
  if (roles.length) add(`lacks the role ${roles.join(', ')}`, isServer ? 'describe' : 'joinAgents')
  if (!isServer && group.roles.some((name) => SERVER_ROLES.includes(name)))
    add('is an agent with a server’s role')
  if (group.lacks.length) add(`lacks ${group.lacks.map((index) => expected[index]).join(', ')}`, 'label')
  if (isServer && lacks !== 'etcd' && group.voter !== 'True')
    add(`is not an etcd voter (EtcdIsVoter ${group.voter || 'missing'})`)
  if (group.problems.length) add(`has ${group.problems.join(', ')}`)
  return faults
}

const SHOWN = 6

const describe = ({ names, ready, version, roles }: ProbedNodeGroup) =>
  `${formatNames(names)}: ${ready === 'True' ? 'Ready' : `Ready ${ready}`}, ${version}, roles ${roles.join('+') || 'none'}`

/** The requested labels and taints, of those nodes that have them all. */
function describeRequested(nodes: ExpectedNodes, complete: ReadonlySet<string>): string[] {
  const marks = describeLabelsAndTaints(nodes).join(', ')
  const names = nodes.names.filter((name) => complete.has(name))
  return marks && names.length
    ? [`${formatNames(names)}: ${names.length === 1 ? 'has' : 'have'} ${marks}, as requested`]
    : []
}
