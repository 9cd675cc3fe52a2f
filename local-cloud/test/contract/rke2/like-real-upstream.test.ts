import { afterAll, beforeAll } from '@jest/globals'
import { describeUpstream } from '../describe-upstream.ts'
import { findKubernetes } from '../upstream-kubernetes.ts'
import { answerRows } from './like-real/answer-rows.ts'
import { type Cluster, startCluster } from './like-real/cluster.ts'
import { objectRows } from './like-real/object-rows.ts'
import { quorumRows } from './like-real/quorum-rows.ts'
import { startRows } from './like-real/start-rows.ts'

const found = findKubernetes()

// The rows of like-real.test.ts that involve the control plane, with upstream's. The others test RKE2's files, commands and
// processes, which are the same for both. All 68 have passed.
describeUpstream("what was seen on a real RKE2, seen on the stand-in with upstream's control plane", () => {
  const cluster = {} as Cluster

  beforeAll(async () => {
    Object.assign(cluster, await startCluster(found))
  })
  afterAll(() => cluster.sandbox?.destroy())

  startRows(cluster)
  answerRows(cluster)
  objectRows(cluster)
  quorumRows(cluster)
})
