import { expect, test } from '@jest/globals'
import { clustersIn, decideSweep, GRACE_MS } from '../../../src/decisions/state/expiry.ts'

const of = (cluster: string, tags: Record<string, string>, takesTags = true) => ({
  tags: {
    'rke2-action:cluster': cluster,
    ...Object.fromEntries(Object.entries(tags).map(([key, value]) => [`rke2-action:${key}`, value])),
  },
  takesTags,
})

const now = Date.parse('2026-01-02T00:00:00Z')
const iso = (milliseconds: number) => new Date(milliseconds).toISOString()
const past = iso(now - 1)
const future = iso(now + 1)

test('resources without a cluster tag are ignored', () => {
  const found = clustersIn([of('b', {}), of('a', {}), of('b', {}), { tags: { Name: 'x' }, takesTags: true }])
  expect(found.map(({ name, resources }) => `${name} ${resources}`)).toEqual(['a 1', 'b 2'])
})

test.each([
  ['past', [{ 'expires-at': past }], 'remove'],
  ['to come', [{ 'expires-at': future }], 'keep'],
  ['of the last resource', [{ 'expires-at': past }, { 'expires-at': future }], 'keep'],
  ['of one resource only', [{}, { 'expires-at': past }], 'remove'],
  ['nowhere', [{}, {}], 'mark'],
  ['unreadable', [{ 'expires-at': 'soon' }], 'keep'],
  ['nowhere, marked now', [{ 'marked-at': past }], 'keep'],
  ['nowhere, marked long ago', [{ 'marked-at': iso(now - GRACE_MS) }], 'remove'],
  ['nowhere, marked but for one', [{ 'marked-at': iso(now - GRACE_MS) }, {}], 'mark'],
  ['nowhere, mark unreadable', [{ 'marked-at': 'x' }], 'mark'],
  ['to come, marked long ago', [{ 'expires-at': future, 'marked-at': iso(0) }], 'keep'],
  ['past, held', [{ 'expires-at': past }, { 'hold-until': future }], 'keep'],
  ['past, held until then', [{ 'expires-at': past, 'hold-until': past }], 'remove'],
  ['past, hold unreadable', [{ 'expires-at': past, 'hold-until': 'ever' }], 'keep'],
  ['past, a later hold unreadable', [{ 'expires-at': past }, { 'hold-until': 'ever' }], 'keep'],
  ['past, hold empty', [{ 'expires-at': past, 'hold-until': '' }], 'keep'],
  ['past, held twice', [{ 'expires-at': past, 'hold-until': past }, { 'hold-until': future }], 'keep'],
  ['to come on the first resource', [{ 'expires-at': future }, { 'expires-at': past }], 'keep'],
  ['this moment', [{ 'expires-at': iso(now) }], 'remove'],
  ['nowhere, marked not quite long enough ago', [{ 'marked-at': iso(now - GRACE_MS + 1) }], 'keep'],
  ['nowhere, marked again', [{ 'marked-at': iso(0) }, { 'marked-at': past }], 'keep'],
])('a cluster whose time is %s', (_, resources, decision) => {
  const [cluster] = clustersIn(resources.map((tags) => of('c', tags)))
  if (!cluster) throw new Error('no cluster')
  expect(decideSweep(cluster, now).decision).toBe(decision)
})

test('a resource that can’t be tagged later neither counts as marked nor as unmarked', () => {
  const [marked] = clustersIn([of('c', { 'marked-at': iso(0) }), of('c', {}, false)])
  const [alone] = clustersIn([of('c', {}, false)])
  expect(marked && decideSweep(marked, now).decision).toBe('remove')
  expect(alone && decideSweep(alone, now).decision).toBe('mark')
})
