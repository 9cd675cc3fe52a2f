import { distinct } from '../../../runtime/distinct.ts'
import { formatNames } from '../../../runtime/name-ranges.ts'
import type { NodeProbe } from '../probes/node-script.ts'
import { answers, type NodeAnswer } from '../probes/query-nodes.ts'
import { notRun, type Verdict, warn } from '../verdict/check.ts'
import { POD_PEERS } from './path-scripts.ts'
import { firewalls } from './pod-network.ts'
import { type Denials, policiesAgainstHealth } from './policy-drops.ts'
import { failuresOf, type TriedPaths } from './try-paths.ts'
import { NO_ADDRESS, NO_ANSWER, type Unreached, unreachedFrom } from './unreached.ts'

// Cilium's health checks can fail while applications work.

/** The verdict instead of a failure, if the user's settings or policies hide Cilium's health checks; otherwise undefined. */
export function whyUnmeasured(
  nodes: readonly NodeAnswer<NodeProbe>[],
  denials: Denials,
): Verdict | undefined {
  const unreached = nodes.flatMap((one) => unreachedFrom(one, nodes))
  if (!unreached.length) return undefined
  const wayOut = 'Select the pods check too, so that test pods try the paths.'
  const isOff =
    answers(nodes).every(
      ({ answer }) => !answer.reached && answer.failed.some(({ why }) => why === NO_ADDRESS),
    ) && unreached.every(({ path, why }) => why === (path === 'host' ? 'connection refused' : NO_ADDRESS))
  if (isOff) return notRun('Cilium’s health endpoints are turned off', wayOut)
  const hosts = new Set(nodes.map(({ node }) => node.privateIp))
  const against = {
    host: policiesAgainstHealth((address) => hosts.has(address), denials),
    pod: policiesAgainstHealth((address) => !hosts.has(address), denials),
    unknown: '',
  }
  return unreached.every(({ path, why }) => against[path] && why === NO_ANSWER)
    ? notRun(`Cilium’s health checks are denied by ${against.pod || against.host}`, wayOut)
    : undefined
}

/** What the failure of the health checks means if all test pods connect. Any other verdict stays as it is. */
export function compareWithPods(hosts: Verdict, unreached: readonly Unreached[], tried: TriedPaths): Verdict {
  const haveAllTried = !tried.pods.missing.length && tried.results.every((one) => 'answer' in one)
  if (
    hosts.status !== 'fail' ||
    !unreached.length ||
    !haveAllTried ||
    failuresOf(tried).some(({ path }) => path === 'pod')
  )
    return hosts
  const [from, to] = [unreached.map((one) => one.from), unreached.flatMap((one) => one.to)].map((names) =>
    formatNames(distinct(names)),
  )
  if (unreached.every(({ path }) => path === 'host'))
    return warn(
      'health-port-closed',
      `pods connect, but Cilium’s health checks from ${from} don’t reach TCP 4240 on ${to}`,
      `Applications don’t need that port. For Cilium’s status, open it between all nodes in ${firewalls()}.`,
      { evidence: hosts.evidence ?? [], ...(hosts.failures && { failures: hosts.failures }) },
    )
  // In a larger cluster, the pods may not have tried those pairs.
  if (tried.pods.running.length > POD_PEERS + 1 || unreached.some(({ path }) => path !== 'pod')) return hosts
  return {
    ...hosts,
    detail: `pods reach each other, but the host network of ${from} can’t reach Cilium’s health endpoints in the pod network of ${to}`,
    remedy: `API servers call webhooks this way. Check the routes to the pod range (ip route, ip rule) and the firewall on ${from}, and Cilium’s pod on the other side.`,
  }
}
