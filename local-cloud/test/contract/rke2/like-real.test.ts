import { describe, test } from '@jest/globals'
import { answerRows } from './like-real/answer-rows.ts'
import { useCluster } from './like-real/cluster.ts'
import { commandRows } from './like-real/command-rows.ts'
import { failureRows } from './like-real/failure-rows.ts'
import { fileRows } from './like-real/file-rows.ts'
import { objectRows } from './like-real/object-rows.ts'
import { quorumSteps } from './like-real/quorum-steps.ts'
import { resetSteps } from './like-real/reset-steps.ts'
import { startRows } from './like-real/start-rows.ts'
import { stoppingSteps } from './like-real/stopping-steps.ts'

// Compares the stand-in with observations of a real RKE2: one test or step for each.

describe('a new cluster', () => {
  const cluster = useCluster()
  startRows(cluster)
  answerRows(cluster)
  fileRows(cluster)
  objectRows(cluster)
})

describe('a cluster that gets snapshots and more nodes', () => {
  const cluster = useCluster()
  commandRows(cluster)
  failureRows(cluster)
})

describe('a cluster that breaks', () => {
  const cluster = useCluster()
  test('its servers stop, lose their quorum, and are reset', async () => {
    await stoppingSteps(cluster)
    await quorumSteps(cluster)
    await resetSteps(cluster)
  }, 900_000)
})
