import { expect, test } from '@jest/globals'
import {
  deleteOrphan,
  deleteUnneededImage,
  deleteUnneededSave,
  permitBaking,
  permitDeletion,
  permitRestore,
  permitSnapshot,
} from '../../src/context/destroy.ts'
import { provisionNodes } from '../../src/phases/provision-nodes.ts'
import { recordedCluster } from '../simulator/recorded-cluster.ts'

const now = Date.parse('2027-01-04T09:00:00Z')
const image = { id: 'ami-1', state: 'available', expiresAt: now - 1, createdAt: 0, snapshotIds: ['snap-1'] }
const save = { id: 'shop/1', name: 'shop', complete: true, images: [], savedAt: 0, expiresAt: now + 1 }
const around = { images: [image], inUse: ['ami-1'], saves: [save], running: [], unwanted: [], now }
const spec = { clusterName: 'shop' }

test.each([
  ['an image in use', () => deleteUnneededImage({}, image, around), /using it/],
  ['a save before its time', () => deleteUnneededSave({}, save, around), /expires-at/],
  ['the snapshot of an image', () => deleteOrphan({}, { id: 'snap-1', createdAt: 0 }, around), /may belong/],
  ['the user’s snapshots of etcd', () => permitSnapshot('on-demand'), /may be the user/],
  ['a restore that nobody asked for', () => permitRestore({ spec }), /nobody has asked/],
  ['to wipe one of the user’s machines', () => permitBaking({}, { instanceId: 'mi-1' }), /not launched/],
  [
    'to wipe a node',
    () => permitBaking({ changes: { progress: 'started' } }, { instanceId: 'i-1' }),
    /not launched/,
  ],
])('the door refuses %s', (_, destroy, why) => {
  expect(destroy).toThrow(why)
})

test('only the run that began a cluster may delete it as its own creation', async () => {
  const { context } = await recordedCluster({ servers: 1, agents: 0, balancer: 'none' })
  const asRun = (id: string) => ({ ...context, run: { id, repository: 'acme/shop' } })
  await provisionNodes.run(asRun('7-1'))
  const permit = (id: string) =>
    permitDeletion({ ...asRun(id), cluster: 'pr-42', reason: { because: 'created' } })
  await permit('7-1')
  await expect(permit('8-1')).rejects.toThrow('pr-42 existed before this run')
})
