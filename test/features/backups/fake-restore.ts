import type { fakeCluster } from '../../simulator/fake-cluster.ts'
import { rke2Snapshot } from './made-snapshot.ts'
import { createBucket } from './test-bucket.ts'

export const SNAPSHOT = 'prod/etcd-snapshot-n1-1700000000'
export const FOREIGN = {
  'restore-from': 's3://acme/prod',
  'restore-token-file': 'test/fixtures/backup/token.txt',
  'rke2-version': 'stable',
}

/** A bucket in another region with a snapshot that RKE2 itself took, and machines that restore it. */
export async function withSnapshot({ world, scripts, endpoint }: Awaited<ReturnType<typeof fakeCluster>>) {
  const bucket = await createBucket({ endpoint, ...world.userKey }, 'acme', 'us-west-2')
  await bucket.put(SNAPSHOT, rke2Snapshot('example'))
  for (const script of ['fetch-snapshot', 'adopt-restored', 'install-backup'])
    scripts[script] = () => ({ present: false })
  // A snapshot of RKE2 itself has no simulated datastore, so the server starts an empty one.
  scripts['restore-snapshot'] = scripts['start-first-server']
  return bucket
}
