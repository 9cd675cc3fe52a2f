import { type ComponentProblem, describeTrouble } from '../../decisions/failures/components.ts'
import { mayPass } from '../../decisions/failures/crash-loop.ts'
import { redactSecrets } from '../../platform/nodes/redact-secrets.ts'
import type { Log } from '../../runtime/log.ts'

/** Shorter troubles are part of every start. */
const REPEATS_SECONDS = 10
/** metrics-server, for example, fails its probes until it has read a kubelet twice. */
const WARM_UP_SECONDS = 90

// A kubelet that has just started says of a pod's ConfigMaps that they are not registered.
const isWarmUp = ({ state, why }: ComponentProblem) =>
  state === 'unready' ||
  ((state === 'crashing' || state === 'blocked') && (mayPass(why) || why.endsWith(' not registered')))

const outlastsStart = (problem: ComponentProblem) =>
  problem.state !== 'starting' && problem.age >= (isWarmUp(problem) ? WARM_UP_SECONDS : REPEATS_SECONDS)

export const describeCause = (problem: ComponentProblem): string => redactSecrets(describeTrouble(problem))

export type ReportCauses = (troubles: readonly ComponentProblem[]) => void

/** Logs each cause of a wait once, as soon as it has outlasted a normal start. */
export function causeReporter(log: Log): ReportCauses {
  const reported = new Set<string>()
  return (troubles) => {
    for (const problem of troubles.filter(outlastsStart)) {
      const key = `${problem.name} ${problem.state}`
      if (!reported.has(key)) log.info(`… ${describeCause(problem)}`)
      reported.add(key)
    }
  }
}
