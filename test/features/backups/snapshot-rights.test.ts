import { expect, test } from '@jest/globals'
import { checkSnapshotRights } from '../../../src/actions/bootstrap-first-server/check-snapshot-rights.ts'
import { provisionNodes } from '../../../src/actions/provision-nodes/provision-nodes.ts'
import { runPhases } from '../../../src/context/phase.ts'
import { inviteWith } from '../../../src/features/own-machines/invite-machines.ts'
import { fakeCluster } from '../../simulator/fake-cluster.ts'

const BACKUPS = { 'rke2-server-config': { 'etcd-s3': true, 'etcd-s3-bucket': 'shop' } }

test('a role that may not use the bucket for snapshots is a warning', async () => {
  const { context, contextOf, lines } = await fakeCluster({ servers: 1, agents: 0 })
  await runPhases([provisionNodes], context)
  await checkSnapshotRights(context)
  expect(lines.join('\n')).not.toContain('snapshots')
  await checkSnapshotRights(contextOf(BACKUPS))
  expect(lines.at(-1)).toMatch(
    /snapshots of etcd will not reach the bucket shop: arn:\S+ does not allow s3:ListBucket, .*node-snapshots\.json/,
  )
})

test('the role that a run creates for these settings may use the bucket', async () => {
  const { context, lines } = await fakeCluster({ servers: 1, agents: 0, ...BACKUPS })
  await runPhases([provisionNodes], context)
  expect(lines.join('\n')).toContain('snapshots in the bucket shop only')
  await checkSnapshotRights(context)
  expect(lines.join('\n')).not.toContain('will not reach')
})

test('the role of own machines may use the bucket, if the invitation has these settings', async () => {
  const { context, contextOf, lines } = await fakeCluster({ machines: 'own', servers: 1, agents: 0 })
  const own = contextOf({ machines: 'own', servers: 1, agents: 0, ...BACKUPS })
  await runPhases([inviteWith({})], context)
  await checkSnapshotRights(own)
  expect(lines.at(-1)).toContain('will not reach')
  await runPhases([inviteWith({})], own)
  const before = lines.length
  await checkSnapshotRights(own)
  expect(lines.slice(before)).toEqual([])
})
