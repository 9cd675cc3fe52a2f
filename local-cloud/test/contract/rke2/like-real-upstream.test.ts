import { describe, test } from '@jest/globals'
import { describeUpstream } from '../describe-upstream.ts'
import { findKubernetes } from '../upstream-kubernetes.ts'
import { answerRows } from './like-real/answer-rows.ts'
import { useCluster } from './like-real/cluster.ts'
import { objectRows } from './like-real/object-rows.ts'
import { quorumSteps } from './like-real/quorum-steps.ts'
import { startRows } from './like-real/start-rows.ts'

const found = findKubernetes()

// The rows of like-real.test.ts that involve the control plane, with upstream's. The others test RKE2's files, commands and
// processes, which are the same for both. All 68 have passed.
describeUpstream("what was seen on a real RKE2, seen on the stand-in with upstream's control plane", () => {
  describe('a new cluster', () => {
    const cluster = useCluster(found)
    startRows(cluster)
    answerRows(cluster)
    objectRows(cluster)
  })

  describe('a cluster that breaks', () => {
    const cluster = useCluster(found)
    test('it loses its quorum, and gets it back', () => quorumSteps(cluster), 900_000)
  })
})
