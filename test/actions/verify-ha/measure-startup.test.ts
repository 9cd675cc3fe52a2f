import { expect, test } from '@jest/globals'
import { provisionNodes } from '../../../src/actions/provision-nodes/provision-nodes.ts'
import { measureStartup, withStartup } from '../../../src/actions/verify-ha/measure-startup.ts'
import { fakeCluster } from '../../simulator/fake-cluster.ts'
import { SAMPLE } from './report/sample.ts'

test('only a run that starts machines measures how long they took', async () => {
  const { context, scripts, sent, ran } = await fakeCluster({ servers: 1, agents: 1 })
  const began = context.clock.now()
  await provisionNodes.run(context)
  // This image had RKE2 an hour ago.
  const times = { booted: began / 1000 + 20, downloaded: began / 1000 - 3600, ready: began / 1000 + 90.04 }
  scripts['start-times'] = () => times
  const measured = await measureStartup(context, began)
  const steps = { launched: expect.any(Number), booted: 20, ready: 90 }
  expect(measured).toEqual({
    startedAt: new Date(began).toISOString(),
    seconds: expect.any(Number),
    nodes: [
      { name: 'pr-42-server-1', ...steps },
      { name: 'pr-42-agent-1', ...steps },
    ],
  })
  sent.length = 0
  expect(await measureStartup(context, began + 60_000)).toBeUndefined()
  expect(ran()).toEqual([])
})

test('the report tells when the load balancer worked, and is the same without times', () => {
  const startedAt = new Date(Date.parse(SAMPLE.startedAt) - 100_000).toISOString()
  const findings = SAMPLE.findings.map((one) =>
    one.name === 'balancer' ? { ...one, startedAfter: 30, seconds: 2.5 } : one,
  )
  const report = { ...SAMPLE, findings, startup: undefined }
  expect(withStartup(report, { startedAt, seconds: 90, nodes: [] }).startup?.balanced).toBe(132.5)
  expect(withStartup(report, undefined)).toBe(report)
})
