import { fail, type Verdict, warn } from '../../actions/verify-ha/checks/verdict/check.ts'
import { type Absence, logsOf, type Request, type Traffic } from '../../actions/verify-ha/report/traffic.ts'
import { listNames } from '../../runtime/name-ranges.ts'
import { settingOf } from '../../runtime/next-step.ts'
import { pluralize } from '../../runtime/pluralize.ts'
import { type Application, podsOn, type WeakPoint, weakPointsOf } from '../diagnosis/application.ts'

/** A failure this shortly before the machines return means that requests were still failing. */
const LAST_MS = 5_000

interface ApplicationDrillSetup {
  /** Undefined if its pods are unknown. */
  readonly application: Application | undefined
  /** The names of all servers. */
  readonly servers: readonly string[]
  /** The nodes of all losses that the drill has tried. */
  readonly lost: readonly string[]
}

/** Adds to the verdict of a drill with `probe` which pods were lost, how requests fared, and whether the application is at fault. */
export function evaluateApplication(
  verdict: Verdict,
  { application, servers, lost }: ApplicationDrillSetup,
): Verdict {
  const { traffic } = verdict
  if (!traffic?.absence || !logsOf(traffic, 'probe').length) return verdict
  const { absence } = traffic
  const outage = measureOutage(traffic, absence)
  const weak = application ? weakPointsOf(application) : []
  const story = [...describeHits(application, absence.nodes, lost), outage.text]
  const all: Verdict = {
    ...verdict,
    ...(application && listParts(application, lost)),
    evidence: [
      ...weak.map(({ what }) => `single point of failure: ${what}`),
      ...describeUnread(application),
      ...(verdict.evidence ?? []),
    ],
    figures: [...(verdict.figures ?? []), { name: 'probes failed for', value: outage.seconds, unit: 's' }],
  }
  // What the application did in a cluster that failed says little about it.
  if (verdict.status === 'fail' && !verdict.application) return all
  const causes = weak.filter(({ node }) => absence.nodes.includes(node))
  const isCertain = absence.isNoticed || causes.some(({ isGuess }) => !isGuess)
  if (verdict.status === 'fail' || (!outage.hasEnded && isCertain)) {
    const suspects = findSuspects(application, absence.nodes)
    return { ...all, ...blame(verdict, causes, suspects, { story, ...outage }), application: 'failed' }
  }
  if (!application?.parts.some((part) => podsOn(part, lost).length)) {
    const [what, remedy] = describeMiss(application, lost, servers)
    return { ...all, ...warn('no-pod-hit', what, remedy), facts: [verdict.detail], application: 'untested' }
  }
  const facts = [...story, ...describeLimits(application, lost), verdict.detail]
  const loss = describeLosses(lost, absence)
  return withWarning(
    outage.hasEnded
      ? { ...all, facts, detail: `your application survived ${loss}`, application: 'survived' }
      : {
          ...all,
          facts: [NOT_NOTICED, ...facts],
          detail: `it is unknown whether your application survives ${loss}`,
        },
    application,
  )
}

/** Stateful pods on these nodes, which may be a primary, and workloads that run only there and are not known to be parts. */
const findSuspects = (application: Application | undefined, nodes: readonly string[]) => [
  ...(application?.parts ?? [])
    .filter(({ isStateful }) => isStateful)
    .flatMap((part) => podsOn(part, nodes).map(({ name }) => `the pod ${name} of ${part.owner}`)),
  ...(application?.others ?? []).flatMap(({ owner, node }) => (nodes.includes(node) ? owner : [])),
]

const describeLosses = (lost: readonly string[], { nodes }: Absence) =>
  `the loss of ${listNames(lost, 5)}${lost.length > nodes.length ? ', one after the other' : ''}`

const listParts = ({ parts, others }: Application, nodes: readonly string[]) => ({
  parts: parts.map(({ owner, foundBy, onlyNode, isStateful, pods }) => ({
    name: owner,
    foundBy,
    singleNode: onlyNode !== undefined,
    ...(isStateful && { stateful: true }),
    pods: pods.map((pod) => ({ ...pod, lost: nodes.includes(pod.node) })),
  })),
  bystanders: others.map(({ owner, node }) => ({ name: owner, node })),
})

function describeHits(
  application: Application | undefined,
  nodes: readonly string[],
  tried: readonly string[],
): string[] {
  const parts = (application?.parts ?? []).map((part) => ({ ...part, count: podsOn(part, nodes).length }))
  const lost = parts.flatMap(({ owner, pods, count }) =>
    count ? `${count} of ${pluralize(pods.length, 'pod')} of ${owner}` : [],
  )
  const spared = parts.flatMap((part) => (podsOn(part, tried).length ? [] : part.owner))
  return [...sentenceOf('Lost', lost.join(', ')), ...sentenceOf('Not hit', spared.join(', '))]
}

const describeUnread = (application: Application | undefined) =>
  (application?.links.nodes ?? []).flatMap(({ name, fault }) =>
    fault ? `the connections on ${name} could not be read: ${fault}` : [],
  )

const sentenceOf = (label: string, list: string) => (list ? [`${label}: ${list}`] : [])

const describeLimits = ({ parts, others, unobserved, links }: Application, lost: readonly string[]) => [
  ...sentenceOf(
    'Stateful pods that this drill did not lose',
    listNames(
      parts.flatMap(({ isStateful, pods }) =>
        pods.flatMap(({ name, node }) => (isStateful && !lost.includes(node) ? `${name} on ${node}` : [])),
      ),
    ),
  ),
  ...sentenceOf('On one node, and not tested', listNames(others.map(({ owner }) => owner))),
  ...sentenceOf(
    'Followed by configuration, as connections were not all seen',
    links.fault ? '' : listNames(unobserved),
  ),
]

function withWarning(verdict: Verdict, application: Application): Verdict {
  const weak = weakPointsOf(application)
  const { fault } = application.links
  const unknown = {
    what: `Its parts could not be read: ${fault}`,
    remedy: 'Run the drill again.',
  }
  const doubts = fault ? [...weak, unknown] : weak
  if (!doubts.length) return verdict
  const [code, doubt] = weak.length
    ? (['single-point-of-failure', 'has a single point of failure'] as const)
    : (['parts-unknown', 'may have more parts'] as const)
  const remedy = doubts.map((one) => one.remedy).join(' ')
  const facts = [...doubts.map(({ what }) => what), ...(verdict.facts ?? [])]
  return { ...verdict, ...warn(code, `${verdict.detail}; it ${doubt}`, remedy), facts }
}

function blame(
  verdict: Verdict,
  causes: readonly WeakPoint[],
  suspects: readonly string[],
  { story, hasEnded }: { story: string[]; hasEnded: boolean },
): Verdict {
  const limit = verdict.status === 'fail' ? [verdict.detail] : []
  const [cause = '', ...others] = causes.length
    ? [...causes.map(({ what }) => what), ...limit]
    : [['requests to your application failed', ...limit].join(': ')]
  const example = listNames(suspects) || 'a database'
  const search = `Check what else the application needs from that machine, such as ${example}. ${SEE_LOG}`
  const remedy = causes.map((one) => one.remedy).join(' ') || (hasEnded ? UNTIL_NOTICED : search)
  return fail('application-failed', cause, remedy, { facts: [...others, ...story] })
}

const SEE_LOG = 'The request log has the error of each request.'
const NOT_NOTICED = 'In this drill Services went on using the lost pods'
const UNTIL_NOTICED =
  'A Service uses the pods of a lost node until Kubernetes notices, which takes about a minute. More replicas on other nodes lower the share of failed requests; clients must retry the rest. Otherwise raise the limit.'

function describeMiss(
  application: Application | undefined,
  nodes: readonly string[],
  servers: readonly string[],
): [string, string] {
  if (!application)
    return [
      'it is unknown whether a pod of your application was hit',
      'Set probe to the URL of a Service, http://NAME.NAMESPACE/PATH, or to a host of an Ingress.',
    ]
  const running = application.parts.flatMap(({ foundBy, pods }) =>
    foundBy === 'probe' ? pods.map(({ node }) => node) : [],
  )
  const what = `no pod of your application was hit: it runs on ${listNames(running)}, not on ${listNames(nodes)}`
  return running.some((node) => servers.includes(node))
    ? [what, `To test it, set ${settingOf('drills', 'lose-one-server')}.`]
    : [what, `To test it, set ${settingOf('drills', 'lose-agent')}, which needs two agents without taints.`]
}

/** How the requests to the application fared while these nodes were away. */
export function measureOutage(traffic: Traffic, { nodes, from, until }: Absence) {
  const probes = logsOf(traffic, 'probe').flatMap(({ requests }) => requests)
  const failed = probes.filter(({ outcome, at }) => outcome === 'no' && at >= from)
  const hasEnded = !failed.some(({ at }) => at > until - LAST_MS && at <= until)
  const counted = hasEnded ? failed.filter(({ at }) => at <= until) : failed
  const last = counted.reduce((latest, { at }) => Math.max(latest, at), 0)
  const seconds = (last - counted.reduce((first, { at, ms }) => Math.min(first, at - ms), last)) / 1000
  const away = `${listNames(nodes)} ${nodes.length === 1 ? 'was' : 'were'}`
  const later = failed.length - counted.length
  const subject = isPartial(probes.filter(({ at }) => at >= from && at <= until))
    ? 'Some requests'
    : 'Requests'
  const text = !counted.length
    ? `No request failed in the ${((until - from) / 1000).toFixed(0)} s that ${away} away`
    : `${subject} failed for ${seconds.toFixed(0)} s, and ${hasEnded ? `all succeeded again while ${away} still away` : `kept failing as long as ${away} away`}`
  return { seconds, hasEnded, text: later ? `${text}; ${later} failed after the return` : text }
}

/** Whether a request succeeded in the middle half of the failures. At their ends, even a total outage has successes. */
function isPartial(probes: readonly Request[]): boolean {
  const times = probes.flatMap(({ outcome, at }) => (outcome === 'no' ? at : [])).toSorted((a, b) => a - b)
  const [from = 0, until = 0] = [0.25, 0.75].map((share) => times[Math.floor(times.length * share)])
  return probes.some(({ outcome, at }) => outcome === 'ok' && at > from && at < until)
}
