import { UNPULLED } from '../../../../decisions/failures/pod-reasons.ts'
import { firstLines, shorten } from '../../../../runtime/name-ranges.ts'
import { fail, pass, type Verdict } from '../verdict/check.ts'
import { PULL_REMEDY } from './pull-failure.ts'
import type { TestProgress } from './test-run-scripts.ts'
import type { TestRun } from './test-suite.ts'

// cilium-cli's last lines (connectivity/check/context.go).
const PASSED = /All (\d+) tests \(\d+ actions\) successful, (\d+) tests skipped/
const FAILED = /(\d+)\/(\d+) tests failed \((\d+)\/\d+ actions\)/
const TEST = /^Test \[(.+)\]:$/
// `no-policies/pod-to-pod:curl-ipv4-0: client (10.42.3.7) -> echo (10.42.4.9:8080): …` after a mark
const ACTION = /^\S+ ([^ /]+\/.+)$/

// Before its first test it waits until DNS, Services and NodePorts answer (connectivity/check/wait.go).
const UNREACHABLE = /(timeout reached waiting for (?:lookup|NodePort|service (?!\S+ to be retrieved)).*)/

const MISSING_TOOL = /exit code 12[67]\b|executable file not found/

/** cilium-cli puts the namespace before each pod's name, which leaves little room for the error. */
const withoutNamespace = (line: string, namespace: string) => line.replaceAll(`${namespace}-1/`, '')

/** "tests failed" and "could not run" are both failures. For cilium-cli a run without any test is a success; here it is not. */
export function evaluateConnectivityTest(
  { phase, reason, node, lines, causes, unready }: TestProgress,
  { namespace }: Pick<TestRun, 'namespace'>,
): Verdict {
  const because = reason && `: ${reason}`
  const pod = `pod ${phase}${node && ` on ${node}`}${because}`
  const failed = lines.map((line) => FAILED.exec(line)).find(Boolean)
  if (failed) return describeFailures({ lines, causes }, failed.slice(1).map(Number), { pod, namespace })
  const passed = lines.map((line) => PASSED.exec(line)).find(Boolean)
  const evidence = [...unready, pod, ...lines]
  const broken = lines.map((line) => UNREACHABLE.exec(line)?.[1]).find(Boolean)
  if (broken)
    return fail(
      'network-broken',
      `before the first test, ${withoutNamespace(broken, namespace)}`,
      'Pods can’t reach each other, DNS or a Service. First fix what the cilium, connectivity and ports checks report.',
      { evidence },
    )
  if (!passed || phase !== 'Succeeded')
    return fail(
      'tests-not-run',
      `could not run: pod ${phase}${because.replace(':', ',')}`,
      remedyFor(`${reason}\n${lines.join('\n')}`),
      { evidence, undecided: true },
    )
  const [tests = 0, skipped] = passed.slice(1).map(Number)
  if (!tests)
    return fail(
      'too-few-tests',
      'could not run: no test ran',
      'cilium-cli skipped every test. Please open an issue and include the Cilium version.',
      { evidence, undecided: true },
    )
  return pass(`${tests} tests passed, ${skipped} skipped`, {
    evidence,
    figures: [{ name: 'tests passed', value: tests, unit: 'count' }],
  })
}

interface FailedTest {
  readonly name: string
  /** The test's failed actions; empty if the test could not start. */
  readonly actions: string[]
}

function describeFailures(
  { lines, causes }: Pick<TestProgress, 'lines' | 'causes'>,
  [count = 0, total = 0, actionCount = 0]: readonly number[],
  { pod, namespace }: { pod: string; namespace: string },
): Verdict {
  const tests = failedTests(lines)
  const areAllListed = tests.length === count && tests.flatMap((test) => test.actions).length === actionCount
  const names = tests.map(({ name }) => name)
  // Without a failed action, or without its tools, the test could not start, and its name says nothing about why.
  const explain = ({ name, actions }: FailedTest) =>
    actions.some((action) => !MISSING_TOOL.test(action))
      ? meaningOf(name)
      : (causes.find(({ test }) => test.includes(`Test [${name}]`))?.line.replace(/^\S+ /, '') ??
        'could not start')
  return fail(
    'tests-failed',
    `tests failed: ${count} of ${total}${names.length ? ` (${shorten(names)})` : ''}`,
    `First fix what the cilium, connectivity and ports checks report. To repeat one test: cilium connectivity test --test '^${names[0] ?? 'no-policies'}/'.`,
    {
      evidence: [
        ...firstLines(tests.map((test) => `${test.name}: ${explain(test)}`)),
        ...firstLines(tests.flatMap((test) => test.actions).map((line) => withoutNamespace(line, namespace))),
        pod,
      ],
      figures: [{ name: 'tests passed', value: total - count, unit: 'count' }],
      ...(areAllListed
        ? { failures: tests.flatMap((test) => (test.actions.length ? test.actions : [test.name])) }
        : {}),
    },
  )
}

function failedTests(lines: readonly string[]): FailedTest[] {
  const tests: FailedTest[] = []
  for (const line of lines) {
    const name = TEST.exec(line)?.[1]
    const action = ACTION.exec(line)?.[1]
    if (name) tests.push({ name, actions: [] })
    else if (action) tests.at(-1)?.actions.push(action)
  }
  return tests
}

/** What a failure means, by the test's name. The first match applies. */
const MEANINGS: readonly (readonly [RegExp, string])[] = [
  [/^no-policies/, 'pods, services and nodes don’t all reach one another, even without a network policy'],
  [/^health$/, 'a Cilium agent can’t reach every node'],
  [/no-frag/, 'full-size packets are dropped because the pod MTU is too large for the network between nodes'],
  [/packet-drops/, 'Cilium dropped packets for a reason other than a policy'],
  [/encryption|ipsec/, 'traffic that should be encrypted is not'],
  [/ingress-service/, 'Cilium’s ingress controller doesn’t forward, or ignores a policy'],
  [/egress-gateway/, 'traffic doesn’t leave through the egress gateway'],
  [/^pod-to-itself|loadbalancing|^l7-lb|local-redirect/, 'a service doesn’t route to its pods'],
  [/fqdn|dns/, 'rules for DNS names don’t work: see Cilium’s DNS proxy'],
  [/l7|tls|auth/, 'rules for HTTP, TLS or authentication don’t work: see the log of cilium-envoy'],
  [/deny/, 'a deny policy lets traffic through, or blocks unrelated traffic'],
  [
    /ingress|egress|entit|cidr|world|cluster|namespace/,
    'a policy blocks traffic that it should allow, or the reverse',
  ],
]

const meaningOf = (test: string): string =>
  MEANINGS.find(([pattern]) => pattern.test(test))?.[1] ?? 'see its lines in the log'

function remedyFor(output: string): string {
  if (UNPULLED.some((reason) => output.includes(reason)))
    return `Nodes can’t pull the image named in the evidence. ${PULL_REMEDY}`
  if (/nschedulable|Insufficient/.test(output))
    return 'The pod can’t be scheduled. See the nodes check, and make sure that agents have free CPU and memory.'
  if (/waiting for (?:deployment|daemonset)/i.test(output))
    return 'The test pods did not start. They need images from quay.io, registry.k8s.io and gcr.io, or from the mirrors in registries, and two nodes without taints.'
  if (/timeout \(\S+\) reached/.test(output))
    return 'The tests took too long, usually because connections time out. See the cilium and connectivity checks.'
  return 'The evidence has the end of the tests’ log.'
}
