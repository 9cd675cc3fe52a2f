import { evaluateConnectivity } from './connections/evaluate-connectivity.ts'
import { describeObservation } from './connections/observation.ts'
import { observeConnectivity } from './connections/observe-connectivity.ts'
import type { Check } from './verdict/check.ts'
import { matchKnown, ONLY_KNOWN } from './verdict/known-failures.ts'

export const connectivity: Check = {
  name: 'connectivity',
  claim:
    'Nodes reach each other. A pod on every node reaches other pods, Services, DNS, the API and the outside. Every API server reaches kubelets, pods and webhooks.',
  settles: true,
  concerns: ['rke2-cilium'],
  repairable: true,
  run: async (facts) => evaluateConnectivity(await observeConnectivity(facts)),
  async runKnowing(facts, known) {
    const observed = await observeConnectivity(facts)
    return evaluateConnectivity(observed, (faults) => {
      const { others, evidence, notes } = matchKnown(
        faults.map(describeObservation),
        known,
        facts.context.clock.now(),
      )
      // A round that could not run doesn't show that an entry is outdated.
      return {
        has: (one) => !others.has(describeObservation(one)),
        title: ONLY_KNOWN,
        evidence,
        notes: observed.error ? [] : notes,
      }
    })
  },
}
