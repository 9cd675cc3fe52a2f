import {
  type ComponentProblem,
  type Components,
  concernsOf,
  describeTrouble,
  findLasting,
  isManifest,
  isRequired,
  remedyOf,
  SYSTEM_SECONDS,
  subjectOf,
} from '../../decisions/failures/components.ts'
import { allNodes } from '../../decisions/state/nodes.ts'
import { distinct } from '../../runtime/distinct.ts'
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

/** The check `cilium` has these. */
const isCilium = ({ name }: ComponentProblem) => name === 'cilium' || name === 'cilium-operator'

/** A pod's first probes often fail. */
const UNREADY_SECONDS = 30

/** Fails only for what the settings of a new cluster have asked for. Anything else may be waiting for a later step. @param nodes all names */
export function evaluateComponents(found: Components, nodes: readonly string[]): Verdict {
  const lasting = findLasting(found)
  const isOverdue = ({ state, age }: ComponentProblem) =>
    age >= (state === 'starting' ? SYSTEM_SECONDS : state === 'unready' ? UNREADY_SECONDS : 0)
  const own = found.troubles.filter((one) => (one.release || isManifest(one)) && !isCilium(one))
  const named = own.filter((one) => isOverdue(one) || isRequired(one, found))
  const toProblem = (one: ComponentProblem): CheckProblem => {
    const [detail, remedy] = [describeTrouble(one), remedyOf(one)]
    // A lost node takes its pods along, and leaves others without a place.
    const more = { concerns: concernsOf(one), on: isManifest(one) ? [] : [one.node || nodes] }
    const isLasting = lasting.includes(one)
    if (isLasting && isRequired(one, found))
      return fail('component-missing', detail, remedy, { ...more, isFinal: true })
    const waitsFor = isRequired(one, found) ? SYSTEM_SECONDS : 0
    const isOver = isLasting || one.age >= SYSTEM_SECONDS
    return warn('component-missing', detail, remedy, {
      ...more,
      ...(!isOver && { temporary: true, settlesWithin: waitsFor }),
    })
  }
  const problems = named.map(toProblem)
  const failures = problems.filter(({ status }) => status === 'fail')
  const verdict = joinProblems(failures.length ? failures : problems)
  if (verdict)
    return { ...verdict, missing: distinct(named.map(subjectOf)), evidence: named.map(describeTrouble) }
  const starting = distinct(own.map(subjectOf))
  return pass(
    starting.length ? `nothing has failed; still starting: ${starting.join(', ')}` : 'nothing is missing',
  )
}
