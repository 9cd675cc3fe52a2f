import type { ConformanceMode } from '../probes/test-modes.ts'
import type { TestRun, TestSuite } from './test-suite.ts'

/**
 * The tests of `smoke`, which a wrong setting of RKE2 can break. The webhook also needs a Deployment, and the Service needs DNS. Each name matches exactly
 * one test of Kubernetes' conformance suite, and each needs only the image agnhost. The others end while the network test runs.
 */
export const CONFORMANCE_TESTS: readonly string[] = [
  'ServiceAccounts should mount projected service account token',
  'Networking Granular Checks: Pods should function for intra-pod communication: http',
  'AdmissionWebhook [Privileged:ClusterAdmin] should mutate configmap',
  'Secrets should be consumable from pods in volume as non-root with defaultMode and fsGroup set',
  'Services should be able to change the type from ExternalName to ClusterIP',
]

/** The focus for ginkgo: a regular expression that matches these conformance tests only. */
export function focusOf(tests: readonly string[]): string {
  const names = tests.map((name) => name.replace(/[.*+?^${}()|[\]\\]/g, '\\$&'))
  return `(${names.join('|')}) .*\\[Conformance\\]`
}

/** What to run of Kubernetes' conformance suite. */
export interface ConformanceRun extends TestRun {
  /** Regular expressions that ginkgo matches against test names. */
  readonly focus: string
  readonly skip: string
  /** How many tests run in parallel. The CNCF accepts only serial runs. */
  readonly processes: number
  /** The fewest tests that count as a run. */
  readonly leastTests: number
}

const SUITE: TestSuite = {
  name: 'conformance',
  title: 'conformance tests',
  // ginkgo prints a bullet for each test that has run.
  log: {
    total: 'Will run (\\d+) of \\d+ specs',
    next: '\\u2022',
    failed: '^ \\[(?:FAILED|PANICKED|TIMEDOUT)',
    name: '\\n(.+?)(?: \\[Conformance\\].*)?\\n',
    image: '^registry\\.k8s\\.io/',
    summary: '^(?:Ran \\d+ of \\d+ Specs in |(?:SUCCESS|FAIL)! -)',
    failure: '^\\[FAIL\\] ',
    cause: '^\\[(?:FAILED|PANICKED|TIMEDOUT)\\] (?!\\[\\d|in \\[)',
  },
  // The files that the CNCF requires, with their expected names.
  files: ['e2e.log', 'junit_01.xml'],
  namespaceLabel: 'e2e-run',
  cleansUpOnInterrupt: true,
}

const NAMESPACE = 'rke2-action-conformance'
const MINUTE = 60
const SHARED = { suite: SUITE, alsoCreated: [] }
const ALL = '\\[Conformance\\]'

export const CONFORMANCE_RUNS: Readonly<Record<ConformanceMode, ConformanceRun>> = {
  smoke: {
    ...SHARED,
    // The network test tries each pod more than 30 times, which takes ten minutes (test/e2e/framework/network/utils.go).
    suite: {
      ...SUITE,
      log: { ...SUITE.log, retry: 'encountered error during dial|Waiting for responses: map\\[\\w' },
    },
    namespace: NAMESPACE,
    focus: focusOf(CONFORMANCE_TESTS),
    skip: '',
    processes: 4,
    testSeconds: 10 * MINUTE,
    leastTests: CONFORMANCE_TESTS.length,
    lasting: false,
  },
  // Serial tests disturb others: they taint nodes and evict pods.
  quick: {
    ...SHARED,
    namespace: `${NAMESPACE}-quick`,
    focus: ALL,
    skip: '\\[Serial\\]|\\[Slow\\]|\\[Disruptive\\]',
    processes: 4,
    testSeconds: 60 * MINUTE,
    leastTests: 1,
    lasting: true,
  },
  certified: {
    ...SHARED,
    namespace: `${NAMESPACE}-certified`,
    focus: ALL,
    skip: '',
    processes: 1,
    testSeconds: 240 * MINUTE,
    leastTests: 1,
    lasting: true,
  },
}
