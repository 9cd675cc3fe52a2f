import { execFileSync } from 'node:child_process'
import { expect, test } from '@jest/globals'
import { createAccountBuckets } from '../../../../local-cloud/src/simulated-aws/services/throttling/account-buckets.ts'
import { tokenDemands } from '../../../../local-cloud/src/simulated-aws/services/throttling/token-demands.ts'
import { findCause } from '../../../../src/decisions/failures/causes.ts'
import { defineScript } from '../../../../src/platform/nodes/define-script.ts'
import parameterStore from '../../../../src/platform/nodes/scripts/shared/parameter-store.py'
import signRequest from '../../../../src/platform/nodes/scripts/shared/sign-request.py'
import ssmEndpoint from '../../../../src/platform/nodes/scripts/shared/ssm-endpoint.py'
import { joinServer } from '../../../../src/platform/nodes/scripts.ts'
import throttledReads from './throttled-reads.py'

/** When the nodes' program makes its attempts as long as it is throttled, in seconds from its start. No network, and no real pause. */
function attemptsOf(count: number): { runs: number[][]; message: string } {
  const program = [ssmEndpoint, signRequest, parameterStore.replace('main(*sys.argv[1:])', '')].join('\n')
  const words = ['-c', throttledReads, program, String(count)]
  return JSON.parse(execFileSync('python3', words, { env: { PATH: '/usr/bin:/bin' }, encoding: 'utf8' }))
}

/** Plays those attempts against the local cloud's limit, for agents that start at once. Each read ends with its first attempt that passes. */
function readTogether(agents: number, reads: number) {
  const { runs } = attemptsOf(agents * reads)
  const buckets = createAccountBuckets()
  const demands = tokenDemands({ service: 'ssm', operation: 'GetParameter' }, {})
  const beginRead = (left: number, at: number) => ({ left, times: runs.pop().map((after) => at + after) })
  const waiting = Array.from({ length: agents }, () => beginRead(reads, 0))
  let [served, seconds] = [0, 0]
  while (waiting.length) {
    const next = waiting.reduce((first, one) => (one.times[0] < first.times[0] ? one : first))
    seconds = next.times.shift()
    const isThrottled = buckets.take(demands, seconds) !== undefined
    if (isThrottled && next.times.length) continue
    waiting.splice(waiting.indexOf(next), 1)
    if (isThrottled) continue
    if (next.left > 1) waiting.push(beginRead(next.left - 1, seconds))
    else served++
  }
  return { served, seconds }
}

test.each([
  ['their token', 1],
  ['their token and the registries', 2],
])('1,000 agents get %s at 40 reads a second', (_, reads) => {
  const { served, seconds } = readTogether(1000, reads)
  expect(served).toBe(1000)
  expect(seconds).toBeLessThan((1000 * reads) / 40 + 15)
})

test('throttling that lasts ends with its cause, before Run Command ends the script', () => {
  const { runs, message } = attemptsOf(20)
  const seconds = Math.max(...runs.flat())
  expect(findCause(message)?.cause).toMatch(/Parameter Store/)
  const { timeoutSeconds: byDefault } = defineScript({ name: '', body: '', answer: undefined })
  const { timeoutSeconds: ofServer } = joinServer({
    nodes: [],
    config: '',
    tokenParameter: '/token',
    through: '',
    caHash: '',
  })
  // A request may take 10 s. A server reads both tokens and the registries.
  expect(seconds + 10).toBeLessThan(byDefault)
  expect(3 * seconds).toBeLessThan(ofServer)
})
