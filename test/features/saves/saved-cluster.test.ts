import { expect, test } from '@jest/globals'
import { decideSave } from '../../../src/features/saves/saved-cluster.ts'

const HOUR = 3_600_000
const now = 1000 * HOUR
const at = (time: number) => ({ state: 'time', at: time })
const SAVE = { id: 'shop/1', name: 'shop', complete: true, images: [], savedAt: 0, expiry: at(now + 1) }
const copying = { images: [{ state: 'available' }, { state: 'pending' }] }
const newer = (more: object) => ({ saves: [{ ...SAVE, id: 'shop/2', savedAt: now - HOUR - 1, ...more }] })

test.each([
  ['expires this moment', { expiry: at(now) }, {}, 'remove'],
  ['has no expiry', { expiry: { state: 'absent' } }, {}, 'keep'],
  [
    'has an unreadable expiry, and was replaced',
    { expiry: { state: 'unreadable', text: 'x' } },
    newer({}),
    'keep',
  ],
  ['is named while it is being made', {}, { unwanted: ['shop'], running: ['shop/1'] }, 'keep'],
  ['is named while EC2 copies a disk', copying, { unwanted: ['shop'] }, 'remove'],
  ['is not the one that is named', {}, { unwanted: ['sho', 'shop-2'] }, 'keep'],
  ['has expired while EC2 copies a disk', { ...copying, expiry: at(0) }, {}, 'keep'],
  ['is incomplete for an hour', { complete: false, savedAt: now - HOUR }, {}, 'keep'],
  ['is incomplete for longer', { complete: false, savedAt: now - HOUR - 1 }, {}, 'remove'],
  ['was replaced an hour ago', {}, newer({ savedAt: now - HOUR }), 'keep'],
  ['was replaced earlier', {}, newer({}), 'remove'],
  ['is followed by an incomplete one', {}, newer({ complete: false }), 'keep'],
  ['is followed by one of another name', {}, newer({ name: 'blog' }), 'keep'],
  ['is as old as another one', {}, newer({ savedAt: 0 }), 'keep'],
])('a sweep finds a save that %s', (_, save, around, decision) => {
  const surroundings = { saves: [], running: [], unwanted: [], now, ...around }
  expect(decideSave({ ...SAVE, ...save }, surroundings).decision).toBe(decision)
})
