import type { ConnectivityTestMode } from '../probes/test-modes.ts'
import type { TestRun, TestSuite } from './test-suite.ts'

/** What to run of `cilium connectivity test`. */
export interface ConnectivityTestRun extends TestRun {
  /** Values of its option `--test`: regular expressions of `test/scenario`, with `!` before those to leave out. */
  readonly tests: readonly string[]
}

const SUITE: TestSuite = {
  name: 'connectivity-test',
  title: 'Cilium connectivity tests',
  // As cilium-cli prints them (connectivity/check/context.go). Failures are marked with a cross or a red square.
  log: {
    total: 'Running (\\d+) tests',
    next: '(?m)^\\[=\\] ',
    failed: '[\\u274C\\U0001F7E5]',
    name: 'Test \\[([^\\]]+)\\]',
    summary: '\\d+/\\d+ tests failed \\(|All \\d+ tests \\(\\d+ actions\\) successful',
    failure: '^(?:Test \\[[^\\]]+\\]:$|[\\u274C\\U0001F7E5] [^ /]+/[^ ]+:)',
    cause: '^[\\u274C\\U0001F7E5] ',
    // The test `health` has no limit of its own (connectivity/tests/health.go).
    retry: 'cilium-health (?:probe|validation) failed: .*retrying',
  },
  files: ['connectivity-test.log', 'junit.xml'],
  logFile: 'connectivity-test.log',
}

const NAMESPACE = 'rke2-action-connectivity-test'
const MINUTE = 60

// This test fails on any warning that Cilium has logged since it started, and a new cluster has some.
const LOGS = '!^check-log-errors/'
// This scenario needs TCP 4000 between nodes, which neither RKE2 nor Cilium does.
const HOST_PORT = '!/pod-to-hostport'
// The scenarios that connect to 1.1.1.1, one.one.one.one and k8s.io.
const INTERNET = ['!/pod-to-world', '!/pod-to-cidr']

// cilium-cli deletes these objects after each test, unless it is stopped during a test (connectivity/builder/manifests).
const CLUSTER_WIDE = [
  'cilium.io/v2/ciliumclusterwidenetworkpolicies/allow-egress-specific-namespace-ccnp',
  'cilium.io/v2/ciliumclusterwidenetworkpolicies/allow-ingress-specific-namespace-ccnp',
  'cilium.io/v2/ciliumclusterwideenvoyconfigs/client-egress-to-fqdns-proxy-one.one.one.one',
  'policy.networking.k8s.io/v1alpha2/clusternetworkpolicies/echo-ingress-from-client-tiered-wildcard-pass-l7',
  ...['v2', 'v2alpha1'].flatMap((version) =>
    ['cilium-test-external-cidr', 'cilium-test-external-cidr-label'].map(
      (name) => `cilium.io/${version}/ciliumcidrgroups/${name}`,
    ),
  ),
]

export const CONNECTIVITY_TEST_RUNS: Readonly<Record<ConnectivityTestMode, ConnectivityTestRun>> = {
  smoke: {
    ...runIn(NAMESPACE),
    tests: ['^no-policies/', '^no-policies-extra/', '^health/', HOST_PORT, ...INTERNET],
    testSeconds: 15 * MINUTE,
    lasting: false,
  },
  offline: {
    ...runIn(`${NAMESPACE}-offline`),
    tests: [LOGS, HOST_PORT, ...INTERNET],
    testSeconds: 90 * MINUTE,
    lasting: true,
  },
  full: {
    ...runIn(`${NAMESPACE}-full`),
    tests: [LOGS, HOST_PORT],
    testSeconds: 120 * MINUTE,
    lasting: true,
  },
}

function runIn(namespace: string) {
  return {
    suite: SUITE,
    namespace,
    alsoCreated: [
      ...namespacesOf(namespace).map((name) => `/api/v1/namespaces/${name}`),
      ...CLUSTER_WIDE.map((path) => `/apis/${path}`),
    ],
  }
}

/** Where the test pods run: cilium-cli adds the number to the name that it is given, and the names of the others are fixed. */
export function namespacesOf(namespace: string): string[] {
  return [`${namespace}-1`, 'cilium-test-ccnp1', 'cilium-test-ccnp2']
}
