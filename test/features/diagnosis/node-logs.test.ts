import { expect, test } from '@jest/globals'
import { provisionNodes } from '../../../src/actions/provision-nodes/provision-nodes.ts'
import { runNodeLogs } from '../../../src/features/diagnosis/logs.ts'
import { stepIo } from '../../operations/step-io.ts'
import { fakeCluster } from '../../simulator/fake-cluster.ts'

test('a mistyped name fails the command, but not the diagnosis of a job that created nothing', async () => {
  const { context, world } = await fakeCluster({ servers: 1, agents: 0 })
  await provisionNodes.run(context)
  const { io, lines } = stepIo()
  const inputs = { 'cluster-name': 'pr-24', 'aws-region': world.region }
  await expect(runNodeLogs(inputs, { ...io, isWholeJob: true })).rejects.toFailWith(
    'cluster-missing',
    '"pr-42"',
  )
  await runNodeLogs(inputs, io)
  expect(lines).toContainEqual(expect.stringMatching(/^notice .*no cluster pr-24/))
})
