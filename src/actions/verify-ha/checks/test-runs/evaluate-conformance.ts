import { compact } from '../../../../runtime/compact.ts'
import { shorten } from '../../../../runtime/name-ranges.ts'
import { fail, pass, type Verdict, warn } from '../verdict/check.ts'
import type { ConformanceRun } from './conformance-modes.ts'
import { describePulls, notPulled, PULL_REMEDY } from './pull-failure.ts'
import { refusedTests } from './refused-tests.ts'
import type { TestProgress } from './test-run-scripts.ts'

const RAN = /^Ran (\d+) of \d+ Specs in ([\d.]+) seconds/
// `FAIL! - Suite Timeout Elapsed -- …` if ginkgo stopped the tests.
const TOTALS = /^(?:SUCCESS|FAIL)!(?: - (.+?))? -- (\d+) Passed \| (\d+) Failed/
const FAILED = /^\[FAIL\] (.*)$/

// This test needs a host port on 127.0.0.1. Cilium opens it only if the kernel has netns cookies (pkg/loadbalancer/reflectors/k8s.go).
const HOST_PORT_TEST = /HostPort.* same hostPort but different hostIP/
const HOST_PORT_LIMIT =
  'The HostPort test needs a host port on 127.0.0.1, which Cilium does not open with every version and kernel (cilium/cilium#14287). For certification, chain the portmap plugin.'

/** "tests failed" and "could not run" are both failures. For ginkgo a run without any test is a success; here it is not. */
export function evaluateConformance(
  progress: TestProgress,
  { leastTests }: Pick<ConformanceRun, 'leastTests'>,
): Verdict {
  const { phase, reason, node, lines, total, causes, unpulled, failedWithoutImage } = progress
  const because = reason && `: ${reason}`
  const evidence = [
    `pod ${phase}${node && ` on ${node}`}${because}`,
    ...(failedWithoutImage
      ? [`${failedWithoutImage} of the tests failed because ${describePulls(unpulled)}`]
      : []),
    ...lines,
    ...causes.map(({ line }) => line),
  ]
  const summary = readSummary(lines)
  const cause = causes[0]?.line.replace(/^\[\w+\] /, '')
  if (!summary)
    return fail(
      'tests-not-run',
      compact([`could not run: pod ${phase}${because.replace(':', ',')}`, cause]).join(': '),
      remedyFor(reason),
      { evidence, undecided: true },
    )
  const { passed, failed, seconds } = summary
  const figures = [
    { name: 'tests passed', value: passed, unit: 'count' as const },
    { name: 'time of tests', value: seconds, unit: 's' as const },
  ]
  const expected = summary.names.filter((name) => HOST_PORT_TEST.test(name)).length
  if (failedWithoutImage && failedWithoutImage + expected >= failed) return notPulled(unpulled, evidence)
  if (progress.refused && progress.refused + expected >= failed) return refusedTests(progress)
  if (failed || phase !== 'Succeeded') {
    const areAllListed = summary.names.length === failed && passed + failed >= Math.max(leastTests, total)
    return failedTests({ ...summary, cause }, areAllListed, { evidence, figures })
  }
  if (passed < leastTests)
    return fail(
      'too-few-tests',
      `could not run: ${passed ? `only ${passed} of the ${leastTests} named tests` : 'no test'} ran`,
      'These tests have different names in this Kubernetes version. Please open an issue and include the version.',
      { evidence, figures, undecided: true },
    )
  return pass(`${passed} tests passed in ${seconds.toFixed(1)} s`, { evidence, figures })
}

/** A failure, or only a warning if nothing failed but the HostPort test, which Cilium can't always pass. */
function failedTests(
  summary: ConformanceSummary,
  areAllListed: boolean,
  more: Parameters<typeof pass>[1],
): Verdict {
  const { passed, failed, stopped, names } = summary
  const hasLimit = names.some((name) => HOST_PORT_TEST.test(name))
  if (hasLimit && failed === 1 && areAllListed && !stopped)
    return warn(
      'host-port-limit',
      `${passed} tests passed, and the HostPort test failed (a known limitation)`,
      HOST_PORT_LIMIT,
      more,
    )
  return fail(
    'tests-failed',
    describeFailures(summary),
    `${hasLimit ? `${HOST_PORT_LIMIT} The other` : 'These'} tests pass on a healthy cluster. See the nodes, cilium and connectivity checks.`,
    { ...more, ...(areAllListed ? { failures: names } : {}) },
  )
}

interface ConformanceSummary {
  readonly passed: number
  readonly failed: number
  readonly seconds: number
  /** Why ginkgo stopped before the end; empty if it did not. */
  readonly stopped: string
  /** The error of the first test that failed. */
  readonly cause?: string | undefined
  /** The names of failed tests. */
  readonly names: readonly string[]
}

/** The summary at the end of ginkgo's log; undefined without one. */
function readSummary(lines: readonly string[]): ConformanceSummary | undefined {
  const trimmed = lines.map((line) => line.trim())
  const totals = trimmed.map((line) => TOTALS.exec(line)).find(Boolean)
  const ran = trimmed.map((line) => RAN.exec(line)).find(Boolean)
  if (!totals || !ran) return undefined
  return {
    passed: Number(totals[2]),
    failed: Number(totals[3]),
    seconds: Number(ran[2]),
    stopped: totals[1]?.toLowerCase() ?? '',
    names: trimmed.flatMap((line) => FAILED.exec(line)?.[1] ?? []),
  }
}

/** ginkgo repeats a test's labels after its name. */
const withoutLabels = (name: string) => name.replace(/ \[(Node)?Conformance\] \[.*/, '')

function describeFailures({ passed, failed, stopped, names, cause }: ConformanceSummary): string {
  const listed = names.length ? ` (${shorten(names.map(withoutLabels))})` : ''
  const count = `tests failed: ${failed} of ${passed + failed}${listed}`
  return compact([count, stopped && `stopped early: ${stopped}`, cause && `first error: ${cause}`]).join('; ')
}

function remedyFor(reason: string): string {
  if (/Pull|image/i.test(reason)) return PULL_REMEDY
  if (/nschedulable|taint|Insufficient/.test(reason))
    return 'The pod can’t be scheduled. See the nodes check, and make sure that agents have free CPU and memory.'
  return 'The evidence has the end of the tests’ log.'
}
