import { describeCrash, watchCrashes } from '../../../../decisions/failures/crash-loop.ts'
import type { CheckContext } from '../probes/check-context.ts'
import { fail, type Verdict } from '../verdict/check.ts'
import { describePulls, longestFailing, notPulled, PULL_REMEDY } from './pull-failure.ts'
import { refusedTests } from './refused-tests.ts'
import type { TestProgress } from './test-run-scripts.ts'
import type { TestRun } from './test-suite.ts'

// A test that retries would otherwise go on until the limit of the whole run. Cilium's health checks take a minute to see a repair.
const STUCK_SECONDS = 90

/** @returns a function to call with each report of a run's progress. It logs what is new, and returns a verdict once waiting is pointless */
export function watchRun({ clock, log }: CheckContext, { suite, lasting }: TestRun) {
  const findCertain = watchCrashes()
  const [failedTests, namedImages] = [new Set<string>(), new Set<string>()]
  let firstSeen = new Map<string, number>()
  return (progress: TestProgress): Verdict | undefined => {
    const { failedNames, unpulled, crashes, retry, done, failed, refused } = progress
    // The other tests would wait minutes for pods that are refused too.
    if (!lasting && refused && refused === failed) return refusedTests(progress)
    for (const name of failedNames.filter((one) => !failedTests.has(one))) {
      failedTests.add(name)
      log.info(`${suite.name}: failed: ${name}`)
    }
    for (const failure of unpulled.filter(({ image }) => !namedImages.has(image))) {
      namedImages.add(failure.image)
      log.info(`${suite.name}: ${describePulls([failure])}. ${PULL_REMEDY}`)
    }
    const retrying = `test ${done}`
    const troubles = [...unpulled.map(({ image }) => image), ...(retry ? [retrying] : [])]
    const now = clock.now()
    firstSeen = new Map(troubles.map((one) => [one, firstSeen.get(one) ?? now]))
    const secondsOf = (trouble: string) => (now - (firstSeen.get(trouble) ?? now)) / 1000
    if (unpulled.some((one) => secondsOf(one.image) >= longestFailing(one, lasting && done > 0)))
      return notPulled(
        unpulled,
        [...failedTests].map((name) => `failed before that: ${name}`),
      )
    const [crash] = findCertain(crashes)
    if (crash)
      return fail(
        'tests-not-run',
        `could not run: ${describeCrash(crash)}`,
        'That pod belongs to the tests. If its image comes from a mirror, compare it with the original.',
        { undecided: true },
      )
    return secondsOf(retrying) > STUCK_SECONDS ? keepsFailing(retry) : undefined
  }
}

const keepsFailing = (retry: string) =>
  fail(
    'tests-failed',
    `a test has kept failing for ${STUCK_SECONDS} s, so the run was stopped: ${retry}`,
    'Pods or nodes can’t reach each other. See the connectivity and ports checks, and look for a network policy that covers all namespaces.',
  )

/** `running, 12 of 406 tests done, 1 failed, 394 left` */
export function describeProgress({
  phase,
  reason,
  done,
  total,
  failed,
  retry,
  unready,
}: TestProgress): string {
  const state = [phase.toLowerCase(), reason].filter(Boolean).join(': ')
  return total
    ? `${state}, ${done} of ${total} tests done, ${failed} failed, ${Math.max(0, total - done)} left${retry && `; retrying: ${retry}`}`
    : [state, ...unready.slice(0, 1)].join('; ')
}
