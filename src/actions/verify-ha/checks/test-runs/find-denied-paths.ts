import { describeDenied } from '../connections/evaluate-connectivity.ts'
import { type Observation, usesMainProtocol } from '../connections/observation.ts'
import { observeConnectivity } from '../connections/observe-connectivity.ts'
import type { CheckContext } from '../probes/check-context.ts'
import { gatherFacts } from '../probes/facts.ts'
import { testNamespace } from '../test-pods/test-pods.ts'
import type { TestRun } from './test-suite.ts'

const NEEDED: readonly Observation['path'][] = ['pod', 'service', 'api-service', 'dns', 'from-api']

/** The paths that conformance tests need, and that a policy is seen to deny to pods like theirs. Each line names the policy. */
export async function findDeniedPaths(context: CheckContext, { lasting }: TestRun): Promise<string[]> {
  // It needs its own namespace, because the pods of the other checks may be deleted meanwhile.
  const namespace = testNamespace(context, { testsPolicy: false })
  const { observations } = await observeConnectivity(gatherFacts(context, { namespace })).finally(
    namespace.delete,
  )
  // Only the long runs test the less usual protocol: TCP for DNS, and UDP for the rest.
  return describeDenied(
    observations.filter((one) => NEEDED.includes(one.path) && (lasting || usesMainProtocol(one))),
  )
}
