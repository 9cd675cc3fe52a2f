import {
  type ComponentProblem,
  type Components,
  concernsOf,
  describeTrouble,
  findLasting,
  isManifest,
  isRequired,
  isUninstalled,
  remedyOf,
  SYSTEM_SECONDS,
  subjectOf,
} from '../../../decisions/failures/components.ts'
import { mayPass } from '../../../decisions/failures/crash-loop.ts'
import { allNodes } from '../../../decisions/state/nodes.ts'
import { distinct } from '../../../runtime/distinct.ts'
import { type Check, type CheckProblem, fail, pass, type Verdict, warn } from './verdict/check.ts'
import { joinProblems } from './verdict/join-problems.ts'

export const components: Check = {
  name: 'components',
  claim: 'RKE2’s charts are installed and ready, and your manifests are applied.',
  settles: true,
  repairable: true,
  // It knows why a pod is missing, which says more than a path that fails without that pod.
  onHosts: true,
  async run(facts) {
    const [found, nodes] = await Promise.all([facts.components(), facts.nodes()])
    return evaluateComponents(
      found,
      allNodes(nodes).map(({ name }) => name),
    )
  },
}

/** The check `cilium` reports these. */
const isCilium = ({ name }: ComponentProblem) => name === 'cilium' || name === 'cilium-operator'

/** A pod's first probes often fail. */
const UNREADY_SECONDS = 30

function isOverdue({ state, age }: ComponentProblem): boolean {
  if (state === 'starting') return age >= SYSTEM_SECONDS
  return age >= (state === 'unready' ? UNREADY_SECONDS : 0)
}

/**
 * Fails for the user's manifests, and for what the settings of a new cluster have asked for. Anything else
 * may be waiting for a later step.
 * @param nodes the names of all nodes
 */
function evaluateComponents(found: Components, nodes: readonly string[]): Verdict {
  const relevant = found.troubles.filter((one) => (one.release || isManifest(one)) && !isCilium(one))
  const named = relevant.filter((one) => isOverdue(one) || isAwaited(one, found))
  const problems = named.map((one) => toProblem(one, found, nodes))
  const failures = problems.filter(({ status }) => status === 'fail')
  const verdict = joinProblems(failures.length ? failures : problems)
  if (verdict)
    return { ...verdict, missing: distinct(named.map(subjectOf)), evidence: named.map(describeTrouble) }
  const starting = distinct(relevant.map(subjectOf))
  return pass(
    starting.length ? `nothing has failed; still starting: ${starting.join(', ')}` : 'nothing is missing',
  )
}

const isAwaited = (one: ComponentProblem, found: Components) => isRequired(one, found) || isUninstalled(one)

function toProblem(one: ComponentProblem, found: Components, nodes: readonly string[]): CheckProblem {
  const [detail, remedy] = [describeTrouble(one), remedyOf(one)]
  // A lost node takes its pods along, and leaves others without a place.
  const more = { concerns: concernsOf(one), on: isManifest(one) ? [] : [one.node || nodes] }
  const isLasting = findLasting(found).includes(one)
  if (isLasting && isRequired(one, found))
    return fail('component-missing', detail, remedy, { ...more, isFinal: true })
  const isYoung = one.age < SYSTEM_SECONDS
  if (isYoung && !isLasting) {
    const settlesWithin = isAwaited(one, found) ? SYSTEM_SECONDS : 0
    return warn('component-missing', detail, remedy, { ...more, temporary: true, settlesWithin })
  }
  if (!isUninstalled(one) || one.state === 'starting') return warn('component-missing', detail, remedy, more)
  // It may need the CRD or the webhook of a chart that is starting in another namespace.
  const settlesWithin = isYoung && mayPass(one.why) ? SYSTEM_SECONDS : 0
  return fail('manifest-failed', detail, remedy, { ...more, settlesWithin })
}
