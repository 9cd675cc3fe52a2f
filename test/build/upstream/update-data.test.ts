import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from '@jest/globals'
import { treeOfMinor, writeChartKeys } from '../../../bin/build/upstream/chart-keys.ts'
import { pathsOnlyIn, treeOf } from '../../../bin/build/upstream/chart-tree.ts'
import { withRelease, withSettings, writeReleases } from '../../../bin/build/upstream/update-data.ts'
import { writeData } from '../../../bin/build/upstream/write-data.ts'
import { readChartKeys } from '../../../src/decisions/cilium/cilium-chart.ts'
import { CHART_CRDS } from '../../../src/decisions/cilium/cilium-chart-crds.ts'
import { CHARTS, KEYS } from '../../../src/decisions/cilium/cilium-chart-keys.ts'
import { crdsOfMinor } from '../../../src/decisions/cilium/cilium-crds.ts'
import { KNOWN_RELEASES } from '../../../src/decisions/rke2/rke2-releases.ts'

const KNOWN = `cni list server
debug flag both
docker k3s agent
new text server 33.4`
const text = { takes: 'text', roles: 'server' } as const
const settings = {
  cni: { takes: 'list', roles: 'server' },
  debug: { takes: 'flag', roles: 'both' },
  new: text,
} as const
const MINORS = [33, 34]

test('a release with the known settings changes nothing, whatever it lacks because it is older', () => {
  const { new: _, ...older } = settings
  expect(withSettings(KNOWN, { settings }, { minor: 34, patch: 3 }, MINORS)).toBe(KNOWN)
  expect(withSettings(KNOWN, { settings: older }, { minor: 33, patch: 3 }, MINORS)).toBe(KNOWN)
})

test('a new setting is unknown to older minors, until one of their releases has it', () => {
  const having = { settings: { ...settings, extra: text } }
  const first = withSettings(KNOWN, having, { minor: 34, patch: 3 }, MINORS)
  expect(first).toContain('extra text server 33.none,34.3')
  expect(withSettings(first, having, { minor: 33, patch: 9 }, MINORS)).toContain(
    'extra text server 33.9,34.3',
  )
})

test('a setting that is gone stays for the minors that have it, and one of k3s can become one of RKE2', () => {
  const { cni: _, ...left } = settings
  const release = { settings: { ...left, docker: text } }
  const changed = withSettings(KNOWN, release, { minor: 35, patch: 0 }, [...MINORS, 35])
  expect(changed).toBe(`cni list server 35.none
debug flag both
docker text server 33.none,34.none
new text server 33.4`)
})

test('releases: the newest patch, and the first with each Cilium', () => {
  const known = { 36: { newest: 4, cilium: { 19: 0 } } }
  const newer = withRelease(known, { minor: 36, patch: 6 }, 20)
  expect(newer).toEqual({ 36: { newest: 6, cilium: { 19: 0, 20: 6 } } })
  expect(withRelease(newer, { minor: 36, patch: 5 }, 20)[36]).toEqual({ newest: 6, cilium: { 19: 0, 20: 5 } })
  expect(withRelease(known, { minor: 37, patch: 2 }, 20)[37]).toEqual({ newest: 2, cilium: { 20: 0 } })
})

test('the data in src/decisions is as this writes it', () => {
  const keys = readChartKeys(KEYS)
  const trees = Object.keys(CHARTS).map((minor) => [minor, treeOfMinor(keys, Number(minor))])
  expect(writeChartKeys(Object.fromEntries(trees))).toBe(KEYS.trim())
  expect(readFileSync('src/decisions/rke2/rke2-releases.ts', 'utf8')).toContain(
    `= {\n${writeReleases(KNOWN_RELEASES)}\n}\n`,
  )
})

test('a release of new minors is written into the four files of src/decisions', () => {
  const root = mkdtempSync(join(tmpdir(), 'rke2-action-data-'))
  try {
    cpSync('src/decisions', join(root, 'src/decisions'), { recursive: true })
    const known = crdsOfMinor(CHART_CRDS, 20)[0]
    const crds = { objects: [known, 'brand.example brand.enabled'], read: [] }
    const cilium = { version: '1.99.0', keys: { MTU: {}, brand: {} }, crds, rendered: {} }
    const updated = writeData(root, { version: 'v1.99.2+rke2r1', settings: { brand: text }, cilium })
    const texts = updated.map((file) => readFileSync(join(root, file), 'utf8'))
    expect(texts).toEqual([
      expect.stringContaining('\n  99: { newest: 2, cilium: { 99: 0 } },\n}\n'),
      expect.stringMatching(/\nbrand text server 33\.none,.*,99\.2\n/),
      expect.stringMatching(
        / {2}99: '1\.99\.0',\n\}\n.*\nexport const NEWEST_MINOR = 99\n[\s\S]*\nMTU\n[\s\S]*\nbrand>99\n/,
      ),
      expect.stringMatching(/\n99 brand\.example brand\.enabled\n[\s\S]*,20,99 /),
    ])
  } finally {
    rmSync(root, { recursive: true })
  }
})

const VALUES = `
# -- Agent resources
resources: {}
# limits:
#   cpu: 4000m
# @schema
# type: [null, string]
# @schema
debug:
  enabled: false
  # -- Note: not for production
  # verbose: flow
image: { tag: v1, digest: "" }
envoy:
  image: { tag: v1, digest: "" }
  affinity:
    podAntiAffinity: {}
`

test('finds the keys of values.yaml, also those in comments; maps that accept any key are not searched', () => {
  const tree = treeOf(VALUES)
  expect(tree).toMatchObject({
    resources: {},
    debug: { enabled: {}, verbose: {} },
    envoy: { image: { tag: {}, digest: {} }, affinity: {} },
  })
  expect(tree).not.toHaveProperty('type')
  expect(tree['envoy']?.['affinity']).toEqual({})
})

test('a key lists the minors that have it, and a repeated group is written once', () => {
  const written = writeChartKeys({
    17: { old: {}, a: { x: {} }, b: { x: {} } },
    18: { a: { x: {}, y: {} }, b: { x: {}, y: {} } },
    19: { a: { x: {}, y: {} }, b: { x: {}, y: {} } },
  })
  expect(written).toBe('a(x y>18)\nb=0\nold<17')
  expect(readChartKeys(written).get('old')?.minors).toEqual([17, 17])
})

test('a group that is missing as a whole is one difference', () => {
  const tree = { a: { x: {}, y: {} }, b: { z: {} }, any: { inner: {} } }
  expect(pathsOnlyIn(tree, { a: { x: {} }, any: {} })).toEqual(['a.y', 'b'])
})
