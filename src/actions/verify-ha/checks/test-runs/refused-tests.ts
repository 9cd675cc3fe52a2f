import { notRun, type Verdict } from '../verdict/check.ts'
import type { TestProgress } from './test-run-scripts.ts'

export const EXEMPT_TESTS =
  'Exempt namespaces with the label app.kubernetes.io/managed-by=rke2-action from that rule, and for conformance also those with the label e2e-run.'

/** A refusal by the user's admission rules is no fault of the cluster. */
export const refusedTests = ({ refusals, lines }: TestProgress): Verdict => ({
  ...notRun(`your admission rules refuse what the tests create: ${refusals.join('; ')}`, EXEMPT_TESTS),
  evidence: lines,
})
