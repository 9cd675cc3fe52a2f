import { afterAll, beforeAll } from '@jest/globals'
import { answerRows } from './genuine/answer-rows.ts'
import { type Cluster, startCluster } from './genuine/cluster.ts'
import { commandRows } from './genuine/command-rows.ts'
import { failureRows } from './genuine/failure-rows.ts'
import { fileRows } from './genuine/file-rows.ts'
import { objectRows } from './genuine/object-rows.ts'
import { quorumRows } from './genuine/quorum-rows.ts'
import { resetRows } from './genuine/reset-rows.ts'
import { startRows } from './genuine/start-rows.ts'
import { stoppingRows } from './genuine/stopping-rows.ts'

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
