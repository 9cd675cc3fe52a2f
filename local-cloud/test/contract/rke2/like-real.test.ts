import { afterAll, beforeAll } from '@jest/globals'
import { answerRows } from './like-real/answer-rows.ts'
import { type Cluster, startCluster } from './like-real/cluster.ts'
import { commandRows } from './like-real/command-rows.ts'
import { failureRows } from './like-real/failure-rows.ts'
import { fileRows } from './like-real/file-rows.ts'
import { objectRows } from './like-real/object-rows.ts'
import { quorumRows } from './like-real/quorum-rows.ts'
import { resetRows } from './like-real/reset-rows.ts'
import { startRows } from './like-real/start-rows.ts'
import { stoppingRows } from './like-real/stopping-rows.ts'

// Compares the stand-in with observations of a real RKE2: one running cluster, one test per observation. Tests that break it come last.

const cluster = {} as Cluster

beforeAll(async () => {
  Object.assign(cluster, await startCluster())
})
afterAll(() => cluster.sandbox.destroy())

startRows(cluster)
answerRows(cluster)
fileRows(cluster)
objectRows(cluster)
commandRows(cluster)
failureRows(cluster)
stoppingRows(cluster)
quorumRows(cluster)
resetRows(cluster)
