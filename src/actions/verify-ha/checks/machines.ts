import * as z from 'zod'
import type { ClusterNode } from '../../../decisions/state/nodes.ts'
import { startAdvice } from '../../../platform/machines/start-advice.ts'
import { defineScript } from '../../../platform/nodes/define-script.ts'
import { onlyInEc2 } from '../../../runtime/advice.ts'
import { formatNames, groupedEvidence } from '../../../runtime/name-ranges.ts'
import { step } from '../../../runtime/next-step.ts'
import { isOrAre, pluralize } from '../../../runtime/pluralize.ts'
import { isTimeout } from './etcd/etcd-view.ts'
import type { NodeProbe } from './probes/node-script.ts'
import { answers, missingAnswers, type NodeAnswer, queryNodes } from './probes/query-nodes.ts'
import type { ServerProbe } from './probes/server-script.ts'
import body from './scripts/check-load.sh'
import { type Check, fail, pass, type Verdict } from './verdict/check.ts'

export const machines: Check = {
  name: 'machines',
  claim: 'Every machine is running, responds to commands, and is not overloaded.',
  settles: true,
  worksIsolated: true,
  async run(facts) {
    const [nodes, servers] = await Promise.all([facts.network(), facts.servers()])
    const late = slowNodes(nodes, servers)
    const loads = late.length ? await queryNodes(facts.context, loadScript(), late) : []
    return evaluateMachines(nodes, loads, facts.context.isForeign)
  },
}

const loadProbe = z.object({
  /** Average of the last minute. */
  load: z.number(),
  processors: z.number(),
  /** Percent of the last ten seconds in which a process waited for a processor; null if the kernel does not count it. */
  waiting: z.number().nullable(),
})
type LoadProbe = z.output<typeof loadProbe>

const loadScript = () => defineScript({ name: 'check-load', body, answer: loadProbe, timeoutSeconds: 60 })

/** The error of the request to a node's Cilium agent. No answer counts as a timeout, except if the agent's container is missing: then RKE2 is stopped, not slow. */
const ciliumErrorOf = ({ agent, error, isStopped }: NodeProbe) => (agent || isStopped ? error : 'timed out')

/** The errors of the requests that an etcd member answers without its peers. */
const localErrorsOf = ({ errors: { health = '', status = '' } }: ServerProbe['etcd']) =>
  [health, status].filter((error) => !error.startsWith('etcdserver'))

/** Running machines that did not answer, or on which a request timed out. */
function slowNodes(
  nodes: readonly NodeAnswer<NodeProbe>[],
  servers: readonly NodeAnswer<ServerProbe>[],
): ClusterNode[] {
  const isSlow = (reply: NodeAnswer<unknown>, messages: readonly string[]) =>
    reply.node.state === 'running' && ('reason' in reply || messages.some(isTimeout))
  const slow = [
    ...nodes.filter((reply) => isSlow(reply, 'answer' in reply ? [ciliumErrorOf(reply.answer)] : [])),
    // Without a quorum, other requests to etcd and the API time out too.
    ...servers.filter((reply) => isSlow(reply, 'answer' in reply ? localErrorsOf(reply.answer.etcd) : [])),
  ].map(({ node }) => node.name)
  return nodes.map(({ node }) => node).filter(({ name }) => slow.includes(name))
}

// CPU pressure for half of the time, or this many processes per processor, is more than a short peak.
const BUSY_PERCENT = 50
const BUSY_LOAD = 4

const isBusy = ({ load, processors, waiting }: LoadProbe) =>
  waiting === null ? load >= BUSY_LOAD * processors : waiting >= BUSY_PERCENT

/**
 * A busy machine is only a fault if a request timed out on it.
 * @param loads the load of the machines on which a request timed out
 */
function evaluateMachines(
  nodes: readonly NodeAnswer<unknown>[],
  loads: readonly NodeAnswer<LoadProbe>[],
  isForeign = false,
): Verdict {
  if (!nodes.length)
    return fail(
      'no-nodes',
      'the cluster has no machines',
      'Create the cluster first, or check cluster-name, aws-region and the account of your credentials.',
    )
  const stopped = nodes.filter(({ node }) => node.state !== 'running').map(({ node }) => node)
  const silent = missingAnswers(loads)
  const busy = answers(loads).filter(({ answer }) => isBusy(answer))
  const groups = [
    {
      names: stopped.map(({ name }) => name),
      what: stopped[0]?.state ?? '',
      remedy: (names: string) => (isForeign ? `Start ${names}.` : startAdvice(stopped)),
    },
    {
      names: busy.map(({ node }) => node.name),
      what: 'overloaded and slow to respond',
      remedy: (names: string) =>
        `Use top to see what is keeping ${names} busy, or use larger machines.${onlyInEc2(' EC2 charges extra for busy T instances, or throttles them in standard credit mode.')} Then run ${step('verify-ha')} again. Slow responses don’t mean that etcd or RKE2 is broken.`,
    },
    {
      names: silent.map(({ name }) => name),
      what: 'not responding to Systems Manager',
      remedy: (names: string) =>
        `Check that ${names} can reach Systems Manager, and that the SSM agent is running. The state of a machine is unknown until it responds.`,
    },
  ].filter(({ names }) => names.length)
  const evidence = groupedEvidence([
    ...stopped.map(({ name, state }) => ({ name, what: state })),
    ...answers(loads).map(({ node, answer }) => ({ name: node.name, what: describeLoad(answer) })),
    ...silent,
  ])
  if (!groups.length)
    return pass(`${pluralize(nodes.length, 'machine')} running and responding`, { evidence })
  const [worst] = busy.toSorted((one, other) => other.answer.load - one.answer.load)
  return fail(
    'machines-unavailable',
    groups.map(({ names, what }) => `${formatNames(names)} ${isOrAre(names.length)} ${what}`).join('; ') +
      (worst ? ` (${describeLoad(worst.answer)})` : ''),
    groups.map(({ names, remedy }) => remedy(formatNames(names))).join(' '),
    {
      evidence,
      ...(stopped.length ? {} : { undecided: true }),
      on: groups.flatMap(({ names }) => names),
      cause: 'machine',
    },
  )
}

const describeLoad = ({ load, processors, waiting }: LoadProbe) =>
  `load ${load} on ${pluralize(processors, 'processor')}${waiting === null ? '' : `, CPU pressure ${waiting} %`}`
