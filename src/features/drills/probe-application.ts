import {
  answers,
  missingAnswers,
  queryAnyNode,
  queryNodes,
} from '../../actions/verify-ha/checks/probes/query-nodes.ts'
import type { ClusterNode, ClusterNodes } from '../../decisions/state/nodes.ts'
import { UserError } from '../../runtime/errors.ts'
import { groupedEvidence } from '../../runtime/name-ranges.ts'
import { originOf } from '../../runtime/shown-url.ts'
import { waitFor } from '../../runtime/wait-for.ts'
import type { DrillContext } from './drill.ts'
import { addressOf } from './probe-address.ts'
import { serviceAddress, startProbe } from './probe-scripts.ts'

// The step before may have deployed the application just now.
export const START_SECONDS = 60
/** If only every second replica answers, so many requests in a row succeed once in a billion times. */
const BASELINE_REQUESTS = 30

/** The writer and one more node that stays, an agent if possible: servers and agents may differ in what they reach. */
export function chooseProbers(
  { servers, agents }: ClusterNodes,
  writer: ClusterNode,
  victims: readonly ClusterNode[],
): ClusterNode[] {
  const taken = [writer, ...victims].map(({ name }) => name)
  const other = [...agents, ...servers].find(
    ({ name, state }) => state === 'running' && !taken.includes(name),
  )
  return other ? [writer, other] : [writer]
}

/** The Service that a host name would be for a pod in the namespace `default`. */
export function serviceOf(host: string): { name: string; namespace: string } | undefined {
  const [, name, namespace = 'default'] = /^(\w[\w-]*)(?:\.(\w[\w-]*)(?:\.svc(?:\..*)?)?)?$/.exec(host) ?? []
  return name ? { name, namespace } : undefined
}

/**
 * Starts to request a URL from these nodes, of which the first is a server.
 * @param isDrill then each request of the first three seconds must succeed. A change may be what repairs the application
 * @throws UserError if the application does not answer all of them
 */
export async function startProbes(
  context: DrillContext,
  url: string,
  probers: readonly ClusterNode[],
  isDrill: boolean,
): Promise<void> {
  const { host, port } = await addressOf(context, url)
  await waitFor({
    ...context,
    what: `an answer from ${originOf(url)}`,
    withinSeconds: START_SECONDS,
    next: '',
    probe: async () => {
      const address = { host: (await findService(context, host, probers.slice(0, 1))) || host, port }
      const script = startProbe(url, address, isDrill ? BASELINE_REQUESTS : 1, isDrill)
      const results = await queryNodes(context, script, probers)
      const failed = [
        ...answers(results).map(({ node, answer }) => ({ name: node.name, what: answer.failure })),
        ...missingAnswers(results),
      ].filter(({ what }) => what)
      return failed.length ? { notYet: groupedEvidence(failed).join('; ') } : { done: undefined }
    },
    timeoutError: (missing) =>
      new UserError(
        `probe: ${originOf(url)} ${/\d+ of \d+ requests/.test(missing) ? 'already fails with every node up' : `did not respond within ${START_SECONDS} s`}: ${missing}`,
        {
          code: 'probe-unanswered',
          hint:
            context.application?.blocked ||
            'Check the URL (a Service is http://NAME.NAMESPACE:PORT/PATH), that its pods are ready, and that network policies allow requests from nodes.',
        },
      ),
  })
  context.log.info(
    `requesting ${originOf(url)} up to ten times a second from ${probers.map(({ name }) => name).join(' and ')}`,
  )
}

/** Nodes reach cluster IPs, but don't use the cluster's DNS. @returns empty if the host is not a Service */
async function findService(context: DrillContext, hostname: string, servers: readonly ClusterNode[]) {
  const service = serviceOf(hostname)
  if (!service) return ''
  const { address } = await queryAnyNode(context, serviceAddress(service), servers)
  if (address !== 'None') return address
  throw new UserError(`probe: the Service ${hostname} is headless`, {
    code: 'service-headless',
    hint: 'Use a Service that has a cluster IP.',
  })
}
