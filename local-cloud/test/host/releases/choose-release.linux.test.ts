import { once } from 'node:events'
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, statfsSync } from 'node:fs'
import { createServer, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, afterEach, beforeAll, beforeEach, expect, test } from '@jest/globals'
import { measureRelease, planDisks } from '../../../src/host/launcher/check-disk.ts'
import { hostArchitecture } from '../../../src/host/releases/architecture.ts'
import { chooseRelease } from '../../../src/host/releases/choose-release.ts'
import { checksumList, coreImages } from '../../../src/host/releases/release-files.ts'
import { userReleases } from '../../../src/serve-releases.ts'
import { elfHead, packRelease } from './pack-release.ts'

const VERSION = 'v1.35.4+rke2r1'
const arch = hostArchitecture()
const mirror = mkdtempSync(join(tmpdir(), 'mirror-'))
const directory = join(mirror, VERSION)
let cache: string
let server: Server
let url: string
let requests: string[] = []
const logged: string[] = []
const choose = (value: string, sources = {}) => chooseRelease(value, sources, (line) => logged.push(line))
const sources = () => ({ channelUrl: `${url}/channels`, artifactUrl: url })

beforeAll(async () => {
  packRelease(directory, { program: elfHead(arch === 'amd64' ? 62 : 183), arch })
  // RKE2's release channels, and a mirror of its releases.
  server = createServer((request, response) => {
    const path = decodeURIComponent(request.url ?? '')
    requests.push(path)
    if (path === '/channels/v1.35')
      return void response.writeHead(302, { location: `/tag/${encodeURIComponent(VERSION)}` }).end()
    try {
      response.end(readFileSync(join(mirror, path)))
    } catch {
      response.writeHead(404).end()
    }
  }).listen(0, '127.0.0.1')
  await once(server, 'listening')
  url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
})
beforeEach(() => {
  cache = mkdtempSync(join(tmpdir(), 'cache-'))
  process.env['XDG_CACHE_HOME'] = cache
  requests = []
  logged.length = 0
})
afterEach(() => {
  delete process.env['XDG_CACHE_HOME']
  rmSync(cache, { recursive: true })
})
afterAll(() => {
  server.closeAllConnections()
  server.close()
  rmSync(mirror, { recursive: true })
})

test('a channel is resolved to a version, which is downloaded once and then available offline', async () => {
  const { releases } = await choose('v1.35', sources())
  expect(releases).toMatchObject([{ version: VERSION, rke2: 'real' }])
  expect(logged[0]).toBe(`v1.35 resolves to RKE2 ${VERSION}`)
  expect(logged.filter((line) => line.startsWith('downloading'))).toHaveLength(3)
  logged.length = 0
  await choose('v1.35', sources())
  expect(logged.filter((line) => line.startsWith('downloading'))).toEqual([])
  requests = []
  expect((await choose(VERSION)).releases).toMatchObject([{ version: VERSION }])
  expect(requests).toEqual([])
})

test('a release that is installed in the cache is not downloaded until a node asks for an archive', async () => {
  const installed = { version: VERSION, rke2: 'real', cilium: 'real', archiveBytes: 7 }
  const findInstalled = async (_, place) =>
    existsSync(join(place, checksumList(arch))) ? { ...installed, directory: place } : undefined
  const artifacts = await choose('v1.35', { ...sources(), findInstalled })
  const [release] = artifacts.releases
  expect(readdirSync(release.directory)).toEqual([checksumList(arch)])
  expect(await measureRelease(release)).toBe(7)

  const { provide } = userReleases(
    { ...artifacts, versions: [VERSION], withSimulatedCilium: [], withoutArchives: [VERSION] },
    { directory: join(cache, 'served'), arch },
    (version) => choose(version, sources()),
  )
  await provide(VERSION, checksumList(arch))
  expect(readdirSync(release.directory)).toHaveLength(1)
  await provide(VERSION, coreImages(arch))
  expect(readdirSync(join(cache, 'served', VERSION))).toContain(coreImages(arch))
})

test('a directory with releases, or of one release', async () => {
  for (const place of [mirror, directory]) {
    const artifacts = await choose(place)
    expect(artifacts).toMatchObject({ directory: mirror, releases: [{ version: VERSION }] })
  }
})

test.each([
  ['v1.99', /^--rke2: there is no channel v1\.99/],
  ['v1.35.9+rke2r1', /^--rke2: RKE2 v1\.35\.9\+rke2r1 is not in the mirror at http/],
  ['1.35.9-rke2r2', /^--rke2: RKE2 v1\.35\.9\+rke2r2 is not in the mirror at http/],
  ['v1.35.4-k3s1', /use v1\.35\.4\+rke2r1/],
  ['newest', /"newest" is not a version/],
  ['./nowhere', /the directory .* does not exist/],
])('%s is rejected with a hint', async (value, message) => {
  const given = value.startsWith('.') ? {} : sources()
  await expect(choose(value, given)).rejects.toThrow(message)
})

test('a mirror can’t be combined with a specific release', async () => {
  await expect(choose(mirror, sources())).rejects.toThrow('so there is nothing to look up')
})

async function contentsOf(source: string) {
  const { releases } = await choose(source)
  return { releaseBytes: await measureRelease(releases[0]), imageBytes: 0 }
}

test('too little disk space is reported with both figures', async () => {
  const contents = await contentsOf(directory)
  expect(planDisks({ servers: 1, agents: 0 }, contents, cache)).toBeGreaterThan(0)
  expect(() => planDisks({ servers: 1e12, agents: 3 }, contents, cache)).toThrow(
    /^a real RKE2 on 1000000000003 machines needs [\d.]+ GB of disk space, but .* has only [\d.]+ GB$/,
  )
})

test('the disks of a cluster together are no larger than the free space, and too many are refused', async () => {
  const contents = await contentsOf(directory)
  const { bavail, bsize } = statfsSync(cache)
  const agents = Math.floor((bavail * bsize) / 4e9)
  const bytes = planDisks({ servers: 1, agents }, contents, cache)
  expect(bytes).toBeGreaterThan(1e9)
  expect(bytes * (agents + 1)).toBeLessThan(bavail * bsize - 1e9)
  expect(() => planDisks({ servers: 1, agents: 8 * agents + 8 }, contents, cache)).toThrow('of disk space')
})
