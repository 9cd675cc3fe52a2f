import type { Targets } from './connections/path-scripts.ts'
import { listPolicies } from './connections/policy-drops.ts'
import { evaluatePods } from './pods.ts'
import type { Facts } from './probes/facts.ts'
import { type PoliciesProbe, policiesScript, ROUTES } from './probes/policies-script.ts'
import { queryAnyNode } from './probes/query-nodes.ts'
import type { TestPods } from './test-pods/test-pods.ts'
import { type Check, fail, notRun, pass, type Verdict } from './verdict/check.ts'

export const policies: Check = {
  name: 'policies',
  claim: 'Cilium enforces network policies, so isolated pods can reach only each other.',
  slow: true,
  settles: true,
  async run(facts) {
    const { cilium } = await facts.cluster()
    return cilium.enforces
      ? measure(facts, await facts.testPods())
      : notRun(
          'Cilium’s policies are turned off',
          'Turn them on in Cilium’s values, or leave this check out.',
        )
  },
}

async function measure(facts: Facts, pods: TestPods): Promise<Verdict> {
  const other = pods.running.find(({ node }) => node.name === pods.isolatedOn)
  const [first, second] = pods.isolated.flatMap(([state, address]) => (state === 'running' ? address : []))
  if (!other || !first || !second) return withoutPods(pods)
  const script = policiesScript(facts.namespace, {
    'production-1': first,
    'production-2': second,
    other: other.address,
  })
  return evaluatePolicies(
    await queryAnyNode(facts.context, script, [other.node]),
    (await facts.targets()).policies,
  )
}

function withoutPods({ isolated, isolatedOn, missing }: TestPods): Verdict {
  const nodes = [isolatedOn || 'any node']
  const own = isolated.flatMap(([state, why]) => (state === 'running' ? [] : { state, why, nodes }))
  const shared = missing.filter((group) => !isolatedOn || group.nodes.includes(isolatedOn))
  const verdict = evaluatePods({ running: [], missing: [...shared, ...own].slice(0, 1) })
  return verdict.status === 'fail'
    ? fail('could-not-run', `could not run: ${verdict.detail}`, verdict.remedy, {
        on: verdict.on ?? [],
        undecided: true,
      })
    : verdict
}

/** @param others the user's policies. Those of all namespaces add to what ours allows, and their deny rules win over it */
export function evaluatePolicies({ connected }: PoliciesProbe, others: Targets['policies'] = []): Verdict {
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
  const blocked = routes.filter((route) => route.allowed && !route.works)
  const overruling = others.filter(
    ({ isForSystem, allows, denies }) => !isForSystem && (open.length ? allows : blocked.length && denies),
  )
  if (overruling.length)
    return notRun(
      `not tested: ${listPolicies(overruling)} may ${open.length ? `allow ${namesOf(open)}` : `deny ${namesOf(blocked)}`}, whatever the test’s policy says`,
      'Exempt pods with the label app.kubernetes.io/managed-by=rke2-action from that policy.',
    )
  if (open.length)
    return fail(
      'denied-connected',
      `a denied connection succeeded: ${namesOf(open)}`,
      'Cilium does not enforce its policies. Restart it: kubectl -n kube-system rollout restart daemonset/cilium. Then read the log of its agent.',
      { evidence },
    )
  if (blocked.length)
    return fail(
      'allowed-blocked',
      `an allowed connection failed: ${namesOf(blocked)}`,
      'See the cilium and connectivity checks.',
      { evidence },
    )
  return pass('isolated pods can reach only each other', { evidence })
}
