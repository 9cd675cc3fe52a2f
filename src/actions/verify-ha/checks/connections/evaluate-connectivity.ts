import { compact } from '../../../../runtime/compact.ts'
import { distinct } from '../../../../runtime/distinct.ts'
import { groupRemarks, shorten } from '../../../../runtime/name-ranges.ts'
import { settingOf } from '../../../../runtime/next-step.ts'
import { pluralize } from '../../../../runtime/pluralize.ts'
import { describePath } from '../../report/paths.ts'
import { notRun, pass, skip, type Verdict, warn } from '../verdict/check.ts'
import { joinProblems } from '../verdict/join-problems.ts'
import { diagnoseFailures, diagnoseWarnings } from './find-problems.ts'
import { healthPathOf, isSpecific, type Observation, type Observed, usesMainProtocol } from './observation.ts'
import { peersOf } from './observe-hosts.ts'
import { ALLOW_TESTS } from './observe-paths.ts'
import { haveHostsPassed, reportFields } from './report-fields.ts'
import { rootFailures } from './root-failures.ts'

/** Which observations are accepted, and what the result says about that. */
interface Excuses {
  has(one: Observation): boolean
  /** Precedes the accepted failures, if there are no others. */
  readonly title: string
  readonly evidence?: readonly string[]
  readonly notes?: readonly string[]
}

/** @param faults the failed and degraded observations that may be excused */
export type FindExcuses = (faults: readonly Observation[]) => Excuses

/** The verdict on one round. It fails if there is a failure that neither follows from another nor is excused. */
export function evaluateConnectivity(observed: Observed, findExcuses?: FindExcuses): Verdict {
  const roots = rootFailures(observed)
  const degraded = observed.observations.filter(({ outcome }) => outcome === 'degraded')
  const excuses = findExcuses?.([...roots, ...degraded].filter(isSpecific))
  const isUnexcused = (one: Observation) => !(isSpecific(one) && excuses?.has(one))
  const failures = diagnoseFailures(roots.filter(isUnexcused), observed)
  const warnings = diagnoseWarnings(degraded.filter(isUnexcused), observed)
  const gaps = findGaps(observed)
  function withoutFailures(): Verdict {
    const accepted = joinProblems(diagnoseFailures(roots, observed))
    const known =
      accepted &&
      warn('known-failures', `${excuses?.title}: ${accepted.detail}`, accepted.remedy, {
        reducesAvailability: true,
      })
    return (
      findObstacle(observed, gaps) ??
      joinProblems(compact([known, ...warnings])) ??
      withoutProblems(observed, gaps)
    )
  }
  const verdict = joinProblems(failures) ?? withoutFailures()
  const untested = gaps.map(({ why }) => why)
  const namesGaps = untested.length > 0 && (verdict.status === 'pass' || verdict.status === 'warn')
  const { evidence, ...fields } = reportFields(observed, roots)
  return {
    ...verdict,
    ...fields,
    detail: namesGaps ? `${verdict.detail}; not tested: ${shorten(untested, 3)}` : verdict.detail,
    evidence: [
      ...(excuses?.evidence ?? []),
      ...evidence,
      ...(verdict.evidence ?? []),
      ...(failures.length ? warnings.map(({ detail }) => `warning: ${detail}`) : []),
      ...untested.map((line) => `not tested: ${line}`),
    ],
    notes: excuses?.notes ?? [],
    untested,
  }
}

type Gap = Pick<Observation, 'why' | 'wayOut' | 'isEssential'>

/** Healthy clusters deny other paths on purpose, such as those to the outside or to the API. */
const ESSENTIAL: readonly Observation['path'][] = ['pod', 'service', 'dns']

const isEssential = (one: Observation) => ESSENTIAL.includes(one.path) && usesMainProtocol(one)

/** `pod → a Service: denied by NetworkPolicy a/b` */
export const describeDenied = (observations: readonly Observation[]): string[] =>
  groupRemarks(
    observations.flatMap(({ request, deniedBy }) =>
      request && deniedBy ? { name: describePath(request.path), what: deniedBy } : [],
    ),
  ).map(({ names, what }) => `${names}: denied by ${what}`)

function findGaps({ observations, tried }: Observed): Gap[] {
  const gaps = observations.filter(({ outcome }) => outcome === 'untried' || outcome === 'denied')
  // Untried or denied health checks don't matter once pods have tried the real paths.
  const ofHosts = tried?.pods.running.length ? [] : gaps.filter(healthPathOf)
  return [
    ...distinct(
      ofHosts.map(({ why, deniedBy }) =>
        deniedBy ? `Cilium’s health checks are denied by ${deniedBy}` : why,
      ),
    ).map((why) => ({
      why,
      wayOut: `Set ${settingOf('checks', 'all,pods')}, so that test pods try the paths.`,
    })),
    ...describeDenied(gaps).map((why) => ({ why, wayOut: ALLOW_TESTS })),
    ...gaps.filter((one) => one.outcome === 'untried' && !healthPathOf(one)),
  ]
}

/** The verdict if too little could be tried for the gate to mean anything; else undefined. */
function findObstacle(observed: Observed, gaps: readonly Gap[]): Verdict | undefined {
  const { observations } = observed
  const passed = new Set(observations.flatMap(({ path, outcome }) => (outcome === 'passed' ? path : [])))
  const denied = describeDenied(observations.filter((one) => isEssential(one) && !passed.has(one.path)))
  const essential = [
    ...gaps.filter((gap) => gap.isEssential),
    ...denied.map((why) => ({ why, wayOut: ALLOW_TESTS })),
  ]
  const obstacles =
    essential.length || describePassed(observed) ? essential : gaps.filter((gap) => gap.wayOut)
  const wayOut = obstacles[0]?.wayOut
  if (!wayOut) return undefined
  const reasons = obstacles.map(({ why }) => why)
  return notRun(shorten(reasons, 3), wayOut)
}

function withoutProblems(observed: Observed, gaps: readonly Gap[]): Verdict {
  const wayOut = gaps.find((gap) => gap.wayOut)?.wayOut
  if (wayOut) return warn('not-tested', 'the paths that could be tried work', wayOut)
  const passed = describePassed(observed)
  return passed ? pass(passed) : skip('there is only one node')
}

function describePassed(observed: Observed): string {
  const pairs = observed.hosts.length * peersOf(observed.hosts)
  return compact([
    haveHostsPassed(observed) && `${pairs} of ${pairs} node pairs reachable`,
    describePods(observed),
  ]).join('; ')
}

function describePods({ tried, observations }: Observed): string {
  if (!tried?.pods.running.length) return ''
  const passed = new Set(observations.flatMap(({ path, outcome }) => (outcome === 'passed' ? path : [])))
  const reached = compact([
    passed.has('pod') && 'each other',
    passed.has('service') && 'Services',
    passed.has('dns') && 'DNS',
    passed.has('api-service') && 'the API',
    passed.has('outside') && 'the outside',
  ])
  const success = reached.length
    ? `pods on ${pluralize(tried.pods.running.length, 'node')} reach ${reached.join(', ')}`
    : 'the node reaches its pod'
  if (tried.isSimulated) return `${success}; a simulation can’t show Services, DNS or the API’s paths`
  return `${success}; API servers reach kubelets and pods`
}
