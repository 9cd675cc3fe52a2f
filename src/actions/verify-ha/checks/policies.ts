import { formatNames } from '../../../runtime/name-ranges.ts'
import { pluralize } from '../../../runtime/pluralize.ts'
import type { Targets } from './connections/path-scripts.ts'
import { listPolicies } from './connections/policy-drops.ts'
import { evaluatePods } from './pods.ts'
import type { Facts } from './probes/facts.ts'
import { enforcementScript, type PoliciesProbe, policiesScript, ROUTES } from './probes/policies-script.ts'
import { answers, queryAnyNode } from './probes/query-nodes.ts'
import { queryPods, type TestPods } from './test-pods/test-pods.ts'
import { type Check, fail, notApplicable, notRun, pass, type Verdict } from './verdict/check.ts'

export const policies: Check = {
  name: 'policies',
  concerns: ['rke2-cilium'],
  claim: 'Cilium enforces network policies, so isolated pods can reach only each other.',
  slow: true,
  settles: true,
  needsCilium: true,
  repairable: true,
  async run(facts) {
    const { cilium } = await facts.cluster()
    return cilium.enforces
      ? measure(facts, await facts.testPods())
      : notApplicable('Cilium’s policies are turned off')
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
  const rest = pods.deniesPort ? pods.running.filter((pod) => pod !== other) : []
  const [isolation, enforcement, targets] = await Promise.all([
    queryAnyNode(facts.context, script, [other.node]),
    queryPods(facts.context, rest, (addresses) =>
      enforcementScript(facts.namespace, addresses, other.address),
    ),
    facts.targets(),
  ])
  const verdict = evaluatePolicies(isolation, targets.policies, other.node.name)
  const open = answers(enforcement).flatMap(({ node, answer }) => (answer.denied ? node.name : []))
  const evidence = [`on ${other.node.name}: ${verdict.detail}`, ...(verdict.evidence ?? [])]
  if (open.length)
    return fail('denied-connected', `a denied connection succeeded on ${formatNames(open)}`, NOT_ENFORCED, {
      evidence,
    })
  // Where an allowed connection failed too, nothing is proven. The connectivity check says why it failed.
  const unknown = enforcement.flatMap((one) => ('answer' in one && one.answer.allowed ? [] : one.node.name))
  if (verdict.status !== 'pass') return verdict
  const untested = unknown.length ? [`${formatNames(unknown)}, where an allowed connection failed too`] : []
  const scope = `${verdict.detail}; enforced on ${pluralize(1 + rest.length - unknown.length, 'node')}`
  return { ...verdict, detail: [scope, ...untested].join('; not tested: '), untested }
}

const NOT_ENFORCED =
  'Cilium does not enforce policies there. In its pod on that node, cilium-dbg config shows whether PolicyAuditMode is on or PolicyEnforcement is off. Otherwise read that pod’s log.'

function withoutPods({ isolated, isolatedOn, missing }: TestPods): Verdict {
  const nodes = [isolatedOn || 'any node']
  const ofIsolated = isolated.flatMap(([state, why]) => (state === 'running' ? [] : { state, why, nodes }))
  const shared = missing.filter((group) => !isolatedOn || group.nodes.includes(isolatedOn))
  const verdict = evaluatePods({ running: [], missing: [...shared, ...ofIsolated].slice(0, 1) })
  return verdict.status === 'fail'
    ? fail('could-not-run', `could not run: ${verdict.detail}`, verdict.remedy, {
        on: verdict.on ?? [],
        undecided: true,
      })
    : verdict
}

/** @param others the user's policies. Those of all namespaces add to what ours allows, and their deny rules win over it */
export function evaluatePolicies(
  { connected }: PoliciesProbe,
  others: Targets['policies'] = [],
  node = '',
): Verdict {
  const routes = ROUTES.map(({ from, to, allowed }, index) => ({
    name: `${from} → ${to}`,
    allowed,
    works: connected[index] ?? false,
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
      `${listPolicies(overruling)} may ${open.length ? `allow ${namesOf(open)}` : `deny ${namesOf(blocked)}`}, whatever the test’s policy says`,
      'Exempt pods with the label app.kubernetes.io/managed-by=rke2-action from that policy.',
    )
  if (open.length)
    return fail(
      'denied-connected',
      `a denied connection succeeded${node && ` on ${node}`}: ${namesOf(open)}`,
      NOT_ENFORCED,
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
