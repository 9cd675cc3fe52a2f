import { compact } from '../../../runtime/compact.ts'
import { distinct } from '../../../runtime/distinct.ts'
import { firstLines, formatNames, groupRemarks, shorten } from '../../../runtime/name-ranges.ts'
import { pluralize } from '../../../runtime/pluralize.ts'
import { describePath, PATH_NAMES, type Path } from '../../report/paths.ts'
import type { Finding } from '../../report/report.ts'
import { evaluatePods } from '../pods.ts'
import { answers } from '../probes/query-nodes.ts'
import { describeMissing } from '../test-pods/test-pods.ts'
import { fail, noAnswer, pass, type Verdict, warn } from '../verdict/check.ts'
import { diagnosePaths } from './diagnose-paths.ts'
import { type PathFailure, POD_PEERS } from './path-scripts.ts'
import { type Denials, policiesAgainst } from './policy-drops.ts'
import { isBalanced, rootFailures } from './root-failures.ts'
import { failuresOf, type TriedPaths } from './try-paths.ts'
import { pairsOf, type Unreached } from './unreached.ts'

/**
 * Judges what pods and API servers have tried.
 * @param reported connections between nodes that have a failure of their own, and so explain others
 */
export function evaluatePaths(
  tried: TriedPaths,
  denials: Denials,
  reported: readonly Unreached[] = [],
): Verdict {
  const all = failuresOf(tried).map((one) => ({ ...one, deniedBy: policiesAgainst(one, denials) }))
  const failed = all.filter(({ deniedBy }) => !deniedBy)
  const denied = groupRemarks(
    all.flatMap(({ path, deniedBy }) => (deniedBy ? { name: describePath(path), what: deniedBy } : [])),
  )
  const prevented = [
    ...denied.map(({ names, what }) => `${names}: denied by ${what}`),
    ...untriedServices(tried),
  ]
  const untested = compact([
    ...prevented,
    ...tried.pods.missing.map(describeMissing),
    tried.withoutContainer.length &&
      `DNS and the API from ${formatNames(tried.withoutContainer)}, where no pause container was found`,
  ])
  const roots = rootFailures(failed, pairsOf(reported), backendsOf(tried))
  const verdict =
    withIncomplete(brokenPaths(roots, tried), incomplete(tried)) ??
    warnings(tried, prevented) ??
    pass(describeSuccess(tried))
  return {
    ...verdict,
    evidence: [...describeFailures(failed), ...(verdict.evidence ?? [])],
    paths: pathTable(tried, all),
    unreached: unreachedOf(roots),
    untested,
  }
}

/** None in a cluster so large that a pod has not tried every other. */
function backendsOf({ pods, targets }: TriedPaths) {
  if (pods.running.length > POD_PEERS + 1) return {}
  const dns = targets.dns.endpoints.map(({ node }) => node)
  return { service: pods.service?.backends ?? [], dns, 'outside-name': dns }
}

/** What could not be tried is a failure of its own, so that `known-failures` for the broken paths doesn't hide it. */
const withIncomplete = (broken: Verdict | undefined, rest: Verdict | undefined): Verdict | undefined =>
  broken?.status === 'fail' && rest?.status === 'fail'
    ? { ...broken, failures: [...(broken.failures ?? []), rest.detail] }
    : (broken ?? rest)

/** Without these, the pods of a node work so badly that other checks fail too. */
const ESSENTIAL: readonly Path[] = ['pod', 'service', 'dns-pod', 'dns']

function brokenPaths(
  roots: readonly PathFailure[],
  { targets, pods, results }: TriedPaths,
): Verdict | undefined {
  if (!roots.length) return undefined
  const diagnoses = diagnosePaths(roots, {
    ...targets,
    lacksEndpoints: answers(results).some(({ answer }) => answer.hasEndpoints === false),
  })
  const servers = distinct(results.flatMap(({ node }) => (node.role === 'server' ? node.name : [])))
  const endpoints = [
    ...servers,
    ...(pods.service?.backends ?? []),
    ...targets.dns.endpoints.map(({ node }) => node),
  ]
  return fail(
    'paths-broken',
    diagnoses.map(({ detail }) => detail).join('. Also, '),
    distinct(diagnoses.map(({ remedy }) => remedy)).join(' '),
    {
      cause: 'pod',
      on: roots.map((one) => [one.from, ...(isBalanced(one) ? endpoints : [one.to])]),
      breaks: distinct(roots.flatMap(({ path, from }) => (ESSENTIAL.includes(path) ? from : []))),
      failures: distinct(roots.map((one) => `${one.from} → ${describeTarget(one)}`)),
      ...(diagnoses.some(({ isFinal }) => isFinal) && { isFinal: true }),
    },
  )
}

/** A fault has kept some paths from being tried. */
function incomplete({ pods, results }: TriedPaths): Verdict | undefined {
  const started = evaluatePods(pods)
  if (started.status === 'skip') return started
  if (started.status === 'fail')
    return fail('pods-not-started', started.detail, started.remedy, { on: started.on ?? [], undecided: true })
  if (pods.service?.isBroken)
    return fail(
      'service-not-created',
      `the API can’t create a Service: ${pods.service.why}`,
      'Repair the webhook that the error names, or free addresses in the Service range.',
    )
  const silent = noAnswer(results)
  if (silent?.status !== 'fail') return undefined
  return {
    ...silent,
    detail: `the paths could not be tried on ${shorten(silent.evidence ?? [], 2)}`,
    remedy:
      'If that node responds, check the CNI plugins in its /etc/cni/net.d, which set up a pod’s network. Otherwise bring it back.',
  }
}

function untriedServices({ pods: { service, running }, targets, isSimulated }: TriedPaths): string[] {
  if (isSimulated || !service || !running.length) return []
  return compact([
    service.why && `${describePath(service.address ? 'node-port' : 'service')}: ${service.why}`,
    !service.backends.length && `${describePath('service')}: none of its pods runs`,
    targets.nodePortAddresses &&
      `${describePath('node-port')}: Cilium serves them only on ${targets.nodePortAddresses}`,
  ])
}

function warnings({ pods, targets, results }: TriedPaths, prevented: readonly string[]): Verdict | undefined {
  const [dnsNode, another] = distinct(targets.dns.endpoints.map(({ node }) => node))
  if (dnsNode && !another && pods.running.length + pods.missing.length > 1)
    return warn(
      'dns-on-one-node',
      `DNS runs only on ${dnsNode}, so no pod can resolve names if that node fails`,
      'Run CoreDNS on two nodes or more. kubectl -n kube-system describe pods -l k8s-app=kube-dns shows why a replica is missing.',
      // In a new cluster, the autoscaler adds the second replica.
      { reducesAvailability: true, temporary: true },
    )
  const down = distinct(answers(results).flatMap(({ answer }) => answer.down ?? []))
  if (down.length)
    return warn(
      'extension-down',
      `the API servers can’t call ${shorten(down)}`,
      'Repair those pods. Until then, requests that need a webhook fail, and without an APIService no namespace can be deleted.',
    )
  return prevented.length ? warn('not-tested', 'the paths that could be tried work', ALLOW_TESTS) : undefined
}

const ALLOW_TESTS =
  'To test the rest, exempt pods and namespaces with the label app.kubernetes.io/managed-by=rke2-action.'

function describeSuccess({ pods, results, isSimulated }: TriedPaths): string {
  const tried = new Set(answers(results).flatMap(({ answer }) => answer.tried))
  const reached = compact([
    tried.has('pod') && 'each other',
    tried.has('service') && 'Services',
    tried.has('dns') && 'DNS',
    tried.has('api-service') && 'the API',
    tried.has('outside') && 'the outside',
  ])
  const success = reached.length
    ? `pods on ${pluralize(pods.running.length, 'node')} reach ${reached.join(', ')}`
    : 'the node reaches its pod'
  return `${success}; ${isSimulated ? 'a simulation can’t show Services, DNS or the API’s paths' : 'API servers reach kubelets and pods'}`
}

/** `pr-42-agent-2 (pod): no answer`, as `known-failures` matches it. */
const describeTarget = ({ path, to, name, address, why }: PathFailure) =>
  `${(path === 'extension' ? name : to) || address} (${path}): ${why}`

const describeFailures = (failed: readonly PathFailure[]) =>
  firstLines(
    groupRemarks(failed.map((one) => ({ name: one.from, what: describeTarget(one) }))).map(
      ({ names, what }) => `${names} → ${what}`,
    ),
  )

/** For the report's table of node pairs. */
function unreachedOf(roots: readonly PathFailure[]): Unreached[] {
  const routes = new Map<string, Unreached>()
  for (const { path, from, to, why: reason } of roots) {
    if (path !== 'pod' && path !== 'full-size') continue
    const why = path === 'pod' ? reason : 'full-size packets are lost'
    const names = distinct([...(routes.get(`${from} ${why}`)?.to ?? []), to])
    routes.set(`${from} ${why}`, { from, to: names, count: names.length, path: 'pod', why })
  }
  return [...routes.values()]
}

type Rows = NonNullable<Finding['paths']>

/** The result of each path from each node. Nodes with the same results share a row. */
function pathTable(
  { pods, results }: TriedPaths,
  failures: readonly (PathFailure & { deniedBy: string })[],
): Rows {
  const states = new Map<string, 'passed' | 'failed' | 'denied'>()
  for (const { node, answer } of answers(results))
    for (const path of answer.tried) states.set(`${node.name} ${path}`, 'passed')
  for (const { from, path, deniedBy } of failures)
    if (states.get(`${from} ${path}`) !== 'failed')
      states.set(`${from} ${path}`, deniedBy ? 'denied' : 'failed')
  const rows = new Map<string, Rows[number]>()
  for (const name of [
    ...pods.running.map(({ node }) => node.name),
    ...pods.missing.flatMap(({ nodes }) => nodes),
  ]) {
    const having = (state: string) => PATH_NAMES.filter((path) => states.get(`${name} ${path}`) === state)
    const result = { passed: having('passed'), failed: having('failed'), denied: having('denied') }
    const row: Rows[number] = rows.get(JSON.stringify(result)) ?? { nodes: [], ...result }
    row.nodes.push(name)
    rows.set(JSON.stringify(result), row)
  }
  return [...rows.values()]
}
