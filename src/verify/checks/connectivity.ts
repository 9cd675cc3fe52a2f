import { combineVerdicts } from './connections/combine-verdicts.ts'
import { evaluateHosts } from './connections/evaluate-hosts.ts'
import { evaluatePaths } from './connections/evaluate-paths.ts'
import { findDenials, NO_DENIALS } from './connections/policy-drops.ts'
import { compareWithPods, whyUnmeasured } from './connections/reassess-hosts.ts'
import { failuresOf, tryPaths } from './connections/try-paths.ts'
import { unreachedFrom } from './connections/unreached.ts'
import { type Facts, gatherFacts } from './probes/facts.ts'
import { type Check, skip, type Verdict } from './verdict/check.ts'
import { couldNotRun } from './verdict/run-checks.ts'
import { WITHOUT_CILIUM } from './verdict/select-checks.ts'

export const connectivity: Check = {
  name: 'connectivity',
  claim:
    'Nodes reach each other. A pod on every node reaches other pods, Services, DNS, the API and the outside. Every API server reaches kubelets, pods and webhooks.',
  settles: true,
  async run(facts) {
    const { context } = facts
    const hasCilium = !context.isForeign || Boolean((await facts.clusterAtOnce()).cilium.daemonset)
    const [hosts, tried] = await Promise.all([
      hasCilium ? tryHosts(facts) : WITHOUT_CILIUM,
      context.startsPods
        ? tryPaths(facts).catch((error: unknown) => couldNotRun(error, context))
        : WITHOUT_PODS,
    ])
    const retries = [
      ...(hosts.status === 'fail' ? [gatherFacts(context).network] : []),
      ...('results' in tried && failuresOf(tried).length ? [tried.tryAgain] : []),
    ]
    const denials = retries.length
      ? await findDenials(facts, hasCilium, () => Promise.all(retries.map((retry) => retry())))
      : NO_DENIALS
    const nodes = hosts.status === 'fail' ? await facts.network() : []
    const measured = whyUnmeasured(nodes, denials) ?? hosts
    if (!('results' in tried)) return combineVerdicts(measured, tried)
    const unreached = nodes.flatMap((one) => unreachedFrom(one, nodes))
    const compared = compareWithPods(measured, unreached, tried)
    return combineVerdicts(
      compared,
      evaluatePaths(tried, denials, compared.status === 'fail' ? unreached : []),
    )
  },
}

const WITHOUT_PODS: Verdict = {
  ...skip('no test pods'),
  untested: ['the paths from pods and API servers, because the pods check was left out'],
}

async function tryHosts(facts: Facts): Promise<Verdict> {
  const nodes = await facts.network()
  const verdict = evaluateHosts(nodes, facts.context)
  if (verdict.status !== 'fail') return verdict
  // The remedy depends on what carries the pod network. The cluster's own setting counts, not the inputs of this step.
  return facts.cluster().then(
    ({ cilium }) => evaluateHosts(nodes, cilium),
    () => verdict,
  )
}
