import { groupedEvidence } from '../../runtime/name-ranges.ts'
import type { Facts } from './probes/facts.ts'
import { type PoliciesProbe, policiesScript, ROUTES } from './probes/policies-script.ts'
import { firstAnswer, NoAnswerError } from './probes/query-nodes.ts'
import { type Check, fail, pass, skip, type Verdict, warn } from './verdict/check.ts'

export const policies: Check = {
  name: 'policies',
  claim: 'Cilium enforces network policies, so isolated pods can reach only each other.',
  slow: true,
  async run(facts) {
    const { cilium } = await facts.clusterAtOnce()
    return cilium.enforces ? evaluatePolicies(await measure(facts)) : skip('Cilium’s policies are turned off')
  },
}

/** Tries one server after another. @throws NoAnswerError if none can measure it */
async function measure({ context, nodes }: Facts): Promise<PoliciesProbe> {
  const { servers } = await nodes()
  // The other checks use the first server most.
  const result = await firstAnswer(context, ({ name }) => policiesScript(name), servers.toReversed())
  if ('answer' in result) return result.answer
  throw new NoAnswerError(
    groupedEvidence(result.reasons.toReversed()).join('; ') || 'the cluster has no servers',
    servers,
    'Start with the first reason, and see the api, nodes and cilium checks.',
  )
}

export function evaluatePolicies({ connected, broken = [] }: PoliciesProbe): Verdict {
  const routes = ROUTES.map(({ from, to, allowed }, at) => ({
    name: `${from} → ${to}`,
    allowed,
    works: connected[at] ?? false,
  }))
  const namesOf = (some: typeof routes) => some.map(({ name }) => name).join(', ')
  const evidence = routes.map(
    ({ name, allowed, works }) =>
      `${name}: ${allowed ? 'allowed' : 'denied'} by the policy, ${works ? 'connected' : 'no connection'}`,
  )
  const open = routes.filter((route) => !route.allowed && route.works)
  if (open.length)
    return fail(
      'denied-connected',
      `a denied connection succeeded: ${namesOf(open)}`,
      'Cilium does not enforce its policies. Restart it: kubectl -n kube-system rollout restart daemonset/cilium. Then read the log of its agent on the servers.',
      { evidence },
    )
  const blocked = routes.filter((route) => route.allowed && !route.works)
  if (blocked.length)
    return fail(
      'allowed-blocked',
      `an allowed connection failed: ${namesOf(blocked)}`,
      'See the cilium and connectivity checks. Your own cluster-wide policies may also deny the connection: kubectl get ciliumclusterwidenetworkpolicies.',
      { evidence },
    )
  const isolated = 'isolated pods can reach only each other'
  // Kubernetes looks for objects of every API before it deletes a namespace.
  if (broken.length)
    return warn(
      'namespaces-stuck',
      `${isolated}, but namespaces can’t be deleted because ${broken.join(', ')} does not respond`,
      'Fix the service behind this API, such as metrics-server. kubectl get apiservices shows the reason.',
      { evidence },
    )
  return pass(isolated, { evidence })
}
