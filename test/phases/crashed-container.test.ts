import { expect, test } from '@jest/globals'
import { bootstrapFirstServer } from '../../src/actions/bootstrap-first-server/bootstrap-first-server.ts'
import { provisionNodes } from '../../src/actions/provision-nodes/provision-nodes.ts'
import { runPhases } from '../../src/context/phase.ts'
import { fakeCluster } from '../simulator/fake-cluster.ts'

const CRASH = 'kube-apiserver has crashed 4 times: Error: unknown flag: --nonsense'

test('an API server that keeps crashing is named during the wait, and its last lines are in the error', async () => {
  const { context, amend, lines } = await fakeCluster({ servers: 1, agents: 0, timeout: 3 })
  await runPhases([provisionNodes], context)
  const crashing = { unit: 'activating', readyz: false, voter: false, crash: CRASH }
  amend('await-server', ({ machine }) => machine.rke2 && { ...crashing, tail: 'Waiting for the API server' })
  await expect(runPhases([bootstrapFirstServer], context)).rejects.toThrow(`\n    ${CRASH}`)
  expect(lines.join('\n')).toContain(`… pr-42-server-1: its API server is not ready yet: ${CRASH}`)
})
