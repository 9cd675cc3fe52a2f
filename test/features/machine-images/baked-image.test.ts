import { expect, test } from '@jest/globals'
import {
  type BakedImage,
  currentImage,
  decideImage,
  orphans,
  usableImage,
} from '../../../src/features/machine-images/baked-image.ts'

const HOUR = 3_600_000
const NOW = 1000 * HOUR
const RECIPE = {
  rke2Version: 'v1.35.4+rke2r1',
  architecture: 'amd64',
  base: 'ubuntu-24.04',
  baseId: 'ami-1',
  imported: false,
} as const

const image = (
  id: string,
  { expiresAt = NOW + 48 * HOUR, ...more }: Partial<BakedImage> = {},
): BakedImage => ({
  ...RECIPE,
  id,
  name: id,
  state: 'available',
  createdAt: NOW - 48 * HOUR,
  expiresAt,
  expiry: Number.isNaN(expiresAt) ? { state: 'absent' } : { state: 'time', at: expiresAt },
  snapshotIds: [],
  ...more,
})

test('new machines start from the newest image with the same content', () => {
  const newer = { createdAt: NOW - HOUR }
  const images = [
    image('old'),
    image('right', { createdAt: NOW - 2 * HOUR }),
    image('pending', { ...newer, state: 'pending' }),
    image('expires soon', { ...newer, expiresAt: NOW + HOUR / 2 }),
    image('other version', { ...newer, rke2Version: 'v1.35.5+rke2r1' }),
    image('other architecture', { ...newer, architecture: 'arm64' }),
    image('other system', { ...newer, base: 'ubuntu-22.04' }),
    image('no expiry', { ...newer, expiresAt: Number.NaN }),
  ]
  expect(usableImage(images, RECIPE, NOW)?.id).toBe('right')
})

test.each<[string, Partial<BakedImage>, boolean]>([
  ['the same base image', {}, true],
  ['one that is being created', { state: 'pending' }, true],
  ['an older base image', { baseId: 'ami-0' }, false],
  ['imported images', { imported: true }, false],
  ['less than half of its lifetime left', { expiresAt: NOW + 20 * HOUR }, false],
])('an image of %s makes a new one unnecessary: %#', (_, more, isCurrent) => {
  const found = currentImage([image('a', more)], RECIPE, { now: NOW, lifetime: 48 * 3600 })
  expect(found !== undefined).toBe(isCurrent)
})

test('a run may still launch machines from an image that was replaced a moment ago', () => {
  const old = image('old')
  const decide = (createdAt: number) =>
    decideImage(old, { images: [old, image('new', { createdAt })], inUse: [], now: NOW }).decision
  expect([decide(NOW - HOUR / 2), decide(NOW - 2 * HOUR)]).toEqual(['keep', 'remove'])
})

test('an image stays until its time if its replacement expires sooner', () => {
  const old = image('old', { expiresAt: NOW + 9000 * HOUR })
  const images = [old, image('new', { createdAt: NOW - 2 * HOUR })]
  expect(decideImage(old, { images, inUse: [], now: NOW }).decision).toBe('keep')
})

test.each(['pending', 'failed'])('a newer image that is %s replaces none', (state) => {
  const old = image('old')
  const images = [old, image('new', { state, createdAt: NOW - 2 * HOUR })]
  expect(decideImage(old, { images, inUse: [], now: NOW }).decision).toBe('keep')
})

test.each<[string, Partial<BakedImage>, Partial<BakedImage>, string]>([
  ['has expired while it is being created', { state: 'pending', expiresAt: 0 }, {}, 'keep'],
  ['has failed', { state: 'failed' }, { createdAt: 0 }, 'remove'],
  ['expires this moment', { expiresAt: NOW }, { createdAt: 0 }, 'remove'],
  ['has no expiry', { expiresAt: Number.NaN }, { createdAt: 0 }, 'keep'],
  ['was replaced just an hour ago', {}, { createdAt: NOW - HOUR }, 'keep'],
  ['is followed by one that has expired', {}, { expiresAt: NOW }, 'keep'],
  ['is about to expire, unlike an older one', { expiresAt: NOW + 1 }, { createdAt: 0 }, 'keep'],
  ['is followed by another version', {}, { rke2Version: 'v1.35.5+rke2r1' }, 'keep'],
])('a sweep finds an image that %s', (_, own, other, decision) => {
  const images = [image('a', own), image('b', { createdAt: NOW - 2 * HOUR, ...other })]
  expect(decideImage(images[0], { images, inUse: [], now: NOW }).decision).toBe(decision)
})

test('a snapshot has lost its image only after an hour, since EC2 shows new images late', () => {
  const snapshots = [0, 1].map((more) => ({ id: `snap-${more}`, createdAt: NOW - HOUR - more }))
  expect(orphans(snapshots, [], NOW)).toEqual([snapshots[1]])
})

test.each([{ rke2Version: 'v1.35.5+rke2r1' }, { state: 'failed' }])(
  'an image with %j does not make a new one unnecessary',
  (more) => {
    expect(currentImage([image('a', more)], RECIPE, { now: NOW, lifetime: 3600 })).toBeUndefined()
  },
)
