import { expect, test } from '@jest/globals'
import { provisionNodes } from '../../src/actions/provision-nodes/provision-nodes.ts'
import { takeOver } from '../../src/actions/teardown/cluster-owner.ts'
import {
  deleteImageArchives,
  deleteOrphan,
  deleteUnneededImage,
  deleteUnneededSave,
  permitBaking,
  permitDeletion,
  permitExpiry,
  permitRestore,
  permitSnapshot,
  reasonToRemove,
} from '../../src/context/destroy.ts'
import { moveExpiry } from '../../src/platform/nodes/move-expiry.ts'
import { SMALLER } from '../phases/removal.ts'
import { fakeCluster } from '../simulator/fake-cluster.ts'

const now = Date.parse('2027-01-04T09:00:00Z')
const image = {
  id: 'ami-1',
  state: 'available',
  expiry: { state: 'time', at: now - 1 },
  expiresAt: now - 1,
  createdAt: 0,
  snapshotIds: ['snap-1'],
}
const save = {
  id: 'shop/1',
  name: 'shop',
  complete: true,
  images: [],
  savedAt: 0,
  expiry: { state: 'time', at: now + 1 },
}
const around = { images: [image], inUse: ['ami-1'], saves: [save], running: [], unwanted: [], now }
const spec = { clusterName: 'shop' }
const OUTDATED = new Map([['i-1', ['image', 'registries']]])

test.each([
  ['an image in use', () => deleteUnneededImage({}, image, around), /using it/],
  ['a save before its time', () => deleteUnneededSave({}, save, around), /expires-at/],
  ['the snapshot of an image', () => deleteOrphan({}, { id: 'snap-1', createdAt: 0 }, around), /may belong/],
  ['the user’s snapshots of etcd', () => permitSnapshot('on-demand'), /may be the user/],
  ['a snapshot whose name begins like ours', () => permitSnapshot('rke2-action-drill-2'), /may be the user/],
  ['a snapshot whose name ends like ours', () => permitSnapshot('my-v1-before-upgrade'), /may be the user/],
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

test.each([
  ['7-1', [], '7-1', true],
  ['7-1', [], '8-1', false],
  ['7-1', ['7-1'], '7-1', true],
  ['7-1', ['8-1'], '7-1', false],
  ['7-1', ['8-1'], '8-1', false],
  ['7-1', ['7-2'], '7-2', false],
  ['me@laptop', ['me@laptop'], 'me@laptop', false],
])(
  'begun by %s and continued by %j, a cluster is the creation of %s: %s',
  async (first, later, id, isOwn) => {
    const { context } = await fakeCluster({ servers: 1, agents: 0, balancer: 'none' })
    const repository = id.includes('@') ? 'none' : 'acme/shop'
    const asRun = (id: string) => ({ ...context, run: { id, repository } })
    await provisionNodes.run(asRun(first))
    for (const one of later)
      await takeOver(
        { ...asRun(one), changes: { progress: 'started', view: {} } },
        { run: first, repository },
      )
    const permit = permitDeletion({ ...asRun(id), cluster: 'pr-42', reason: { because: 'created' } })
    expect(await permit.then(Boolean, ({ code }) => code)).toBe(isOwn || 'cluster-preexisting')
  },
)

test('a cluster that was created again after a sweep found it too old is kept', async () => {
  const { context } = await fakeCluster({ servers: 1, agents: 0, balancer: 'none' })
  await provisionNodes.run(context)
  const reason = { because: 'too old', limit: { hours: 1, boundary: '' } }
  await expect(permitDeletion({ ...context, cluster: 'pr-42', reason })).rejects.toFailWith(
    'cluster-recreated',
  )
})

test('a group of nodes is no reason to remove a server', () => {
  const changes = { ...SMALLER, chosen: { 'node-groups': [] } }
  expect(reasonToRemove({ changes }, { role: 'server', instanceId: 'i-1' })).toBeUndefined()
})

test('a new expiry does not shut machines down before their hold ends', () => {
  expect(permitExpiry({ from: 0, to: 1000 }).script(5000)).toEqual(moveExpiry(5000))
})

test.each([
  'rke2-images/shop-2/0123456789ab-01234567.tar',
  'my-rke2-images/shop/0123456789ab-01234567.tar',
  'rke2-images/shop/0123456789ab-01234567.tar.bak',
  'rke2-images/shop/mine.tar',
])('%s is not deleted as an archive of shop', async (key) => {
  // Without clients, an attempt to delete ends in a warning.
  const warnings: string[] = []
  const log = { warning: (text: string) => warnings.push(text) }
  expect([await deleteImageArchives({ log }, 'shop', [{ bucket: 'acme', key }]), warnings]).toEqual([[], []])
})

test.each([
  ['a default that takes the place of a key', { reverted: ['agents'] }, undefined],
  ['a difference that nobody has ordered to end', { chosen: {}, outdated: OUTDATED }, undefined],
  ['new registries', { chosen: {}, outdated: OUTDATED, ordered: ['registries'] }, undefined],
  ['a new image', { chosen: {}, outdated: OUTDATED, ordered: ['image'] }, 'image'],
])('the reason that %s gives to remove an agent', (_, changes, by) => {
  const reason = reasonToRemove({ changes: { ...SMALLER, ...changes } }, { role: 'agent', instanceId: 'i-1' })
  expect(reason?.by).toBe(by)
})
