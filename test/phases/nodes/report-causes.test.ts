import { expect, test } from '@jest/globals'
import { causeReporter } from '../../../src/phases/nodes/report-causes.ts'
import { aTrouble, FAILED_CHART } from '../../decisions/failures/a-trouble.ts'

function reported(...probes) {
  const lines: string[] = []
  const report = causeReporter({ info: (line) => lines.push(line) })
  for (const probe of probes) report([probe])
  return lines
}

const warmingUp = (age: number) =>
  aTrouble({
    ...{ name: 'rke2-metrics-server', release: 'rke2-metrics-server', state: 'unready', age },
    why: 'Readiness probe failed: HTTP probe failed with statuscode: 500',
  })

test('the normal warm-up of metrics-server is not quoted as a failure', () => {
  expect(reported(warmingUp(15), warmingUp(45), warmingUp(75))).toEqual([])
})

test('a probe that still fails after the warm-up is reported once', () => {
  expect(reported(warmingUp(95), warmingUp(110))).toEqual([expect.stringContaining('statuscode: 500')])
})

test('a chart that keeps failing is reported without a warm-up', () => {
  expect(reported(FAILED_CHART)).toEqual([expect.stringContaining('redirectTo is gone')])
})
