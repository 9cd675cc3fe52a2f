import { appendFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test } from '@jest/globals'
import { recordPauses } from '../../../../test/record-pauses.ts'
import { hostArchitecture, kindOfProgram } from '../../../src/host/releases/architecture.ts'
import { needsSimulatedCilium } from '../../../src/host/releases/inspect-release.ts'
import { describeParts, modeOf, openArtifacts } from '../../../src/host/releases/open-artifacts.ts'
import { buildArtifacts } from '../../../src/simulated-rke2/artifacts.ts'
import { CILIUM_NAMES, elfHead, packRelease } from './pack-release.ts'

const VERSION = 'v1.35.4+rke2r1'
const arch = hostArchitecture()
const [own, other] = arch === 'amd64' ? [62, 183] : [183, 62]
const real = { program: elfHead(own), arch }

let directory: string
const release = () => join(directory, VERSION)
const logged: string[] = []
const open = (place = directory) => openArtifacts(place, (line) => logged.push(line))

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'mirror-'))
  logged.length = 0
})
afterEach(() => rmSync(directory, { recursive: true, force: true }))

test('the stand-in’s release is recognized and described', async () => {
  const program = join(directory, 'rke2.js')
  writeFileSync(program, '')
  const charts = 'local-cloud/src/simulated-rke2/helm/charts'
  await buildArtifacts({ version: VERSION, directory: release(), program, charts, arch })
  const artifacts = await open()
  expect(artifacts.releases).toMatchObject([{ version: VERSION, rke2: 'simulated', cilium: 'simulated' }])
  expect(modeOf(artifacts)).toBe('simulated')
  expect(describeParts(artifacts)).toContain(`RKE2 ${VERSION} and its Cilium are simulated`)
})

test('real releases, newest first', async () => {
  packRelease(release(), real)
  packRelease(join(directory, 'v1.35.10+rke2r1'), real)
  const artifacts = await open()
  expect(artifacts.releases.map(({ version }) => version)).toEqual(['v1.35.10+rke2r1', VERSION])
  expect(modeOf(artifacts)).toBe('real')
  expect(describeParts(artifacts)).toContain(`RKE2 ${VERSION} and its Cilium are real`)
})

test('with only the list of Cilium’s images our own Cilium is used', async () => {
  packRelease(release(), { ...real, names: CILIUM_NAMES })
  const artifacts = await open()
  expect(artifacts.releases).toMatchObject([{ rke2: 'real', cilium: 'simulated' }])
  expect(artifacts.releases.map(needsSimulatedCilium)).toEqual([true])
  expect(describeParts(artifacts)).toContain(`RKE2 ${VERSION} is real, its Cilium is simulated`)
})

const file = (name: string) => join(release(), name)
const tarball = `rke2.linux-${arch}.tar.gz`
const cilium = `rke2-images-cilium.linux-${arch}.tar.zst`
const ciliumNames = `rke2-images-cilium.linux-${arch}.txt`
const damages: [string, () => void, string][] = [
  ['no release at all', () => mkdirSync(join(directory, 'v1.35')), 'contains no RKE2 release'],
  ['an empty directory', () => mkdirSync(release()), `sha256sum-${arch}.txt is missing`],
  [
    'a half-written mirror',
    () => {
      packRelease(release(), real)
      rmSync(file(cilium))
    },
    `${cilium} is missing`,
  ],
  [
    'a list that names too little',
    () => {
      packRelease(release(), real)
      writeFileSync(file(`sha256sum-${arch}.txt`), '')
    },
    `sha256sum-${arch}.txt has no checksum for ${tarball}`,
  ],
  [
    'another sum',
    () => {
      packRelease(release(), real)
      appendFileSync(file(cilium), 'x')
    },
    `the checksum of ${cilium} is`,
  ],
  [
    'files for another architecture',
    () => packRelease(release(), { program: elfHead(other), arch: arch === 'amd64' ? 'arm64' : 'amd64' }),
    `the files are for ${arch === 'amd64' ? 'arm64' : 'amd64'}`,
  ],
  [
    'a program for another architecture under the right name',
    () => packRelease(release(), { program: elfHead(other), arch }),
    `bin/rke2 in ${tarball} is for`,
  ],
  [
    'a tarball without RKE2',
    () => packRelease(release(), { program: Buffer.from('text'), arch }),
    `${tarball} contains no program bin/rke2`,
  ],
  [
    'a real RKE2 with our images of Cilium',
    () => packRelease(release(), { ...real, cilium: '[{"Layers":[]}]' }),
    'contains no images',
  ],
  [
    'a list of names that is not Cilium’s',
    () => packRelease(release(), { ...real, names: CILIUM_NAMES.slice(0, 1) }),
    `${ciliumNames} does not list the image rancher/mirrored-cilium-operator-generic`,
  ],
  [
    'a list of names with another sum',
    () => {
      packRelease(release(), { ...real, names: CILIUM_NAMES })
      appendFileSync(file(ciliumNames), 'x')
    },
    `the checksum of ${ciliumNames} is`,
  ],
]
test.each(damages)('%s is rejected, with a hint', async (_, damage, message) => {
  damage()
  await expect(open()).rejects.toMatchObject({
    message: expect.stringContaining(message),
    hint: expect.stringMatching(/\+rke2r1/),
  })
})

test('a missing directory', async () => {
  await expect(open('/nowhere/at/all')).rejects.toThrow('the directory /nowhere/at/all does not exist')
})

test('the type of a program', () => {
  expect(kindOfProgram(elfHead(62))).toEqual({ elf: 'amd64' })
  expect(kindOfProgram(elfHead(8))).toEqual({ elf: 'ELF machine 8' })
  expect(kindOfProgram(Buffer.from('#!/bin/sh\n'))).toBe('script')
  expect(kindOfProgram(Buffer.alloc(0))).toBe('unknown')
})

test('for a release without Cilium’s images their list is downloaded', async () => {
  const cache = mkdtempSync(join(tmpdir(), 'cache-'))
  process.env['XDG_CACHE_HOME'] = cache
  packRelease(release(), { ...real, names: CILIUM_NAMES })
  try {
    await serving(async (url) => {
      const { releases } = await open(`${url}/${encodeURIComponent(VERSION)}`)
      expect(releases).toMatchObject([{ rke2: 'real', cilium: 'simulated' }])
      // The files are downloaded at the same time, so their lines come in any order.
      expect(logged).toContainEqual(expect.stringContaining(ciliumNames))
    })
  } finally {
    delete process.env['XDG_CACHE_HOME']
    rmSync(cache, { recursive: true, force: true })
  }
})

async function serving(run: (url: string) => Promise<void>): Promise<void> {
  const server: Server = createServer((request, response) => {
    const path = decodeURIComponent(request.url ?? '').slice(1)
    try {
      response.end(readFileSync(join(directory, path)))
    } catch {
      response.writeHead(404).end()
    }
  })
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  try {
    await run(`http://127.0.0.1:${(server.address() as AddressInfo).port}`)
  } finally {
    server.closeAllConnections()
    server.close()
  }
}

test('a release is downloaded once, and again when a file is damaged', async () => {
  const cache = mkdtempSync(join(tmpdir(), 'cache-'))
  process.env['XDG_CACHE_HOME'] = cache
  packRelease(release(), real)
  try {
    await serving(async (url) => {
      const place = `${url}/${encodeURIComponent(VERSION)}`
      expect((await open(place)).releases).toMatchObject([{ version: VERSION, rke2: 'real' }])
      expect(logged).toHaveLength(3)
      await open(place)
      expect(logged).toHaveLength(3)
      writeFileSync(join(cache, 'rke2-action/releases', VERSION, tarball), 'half')
      await open(place)
      expect(logged).toHaveLength(4)
      appendFileSync(file(cilium), 'x')
      rmSync(join(cache, 'rke2-action/releases', VERSION, cilium))
      await expect(open(place)).rejects.toThrow(`the checksum of ${url}/…/${cilium} is`)
      await expect(open(`${url}/v1.35.9%2Brke2r1`)).rejects.toThrow('returned 404')
      await expect(open(`${url}/latest`)).rejects.toThrow('does not end in an RKE2 version')
    })
    recordPauses()
    await expect(open(`http://127.0.0.1:1/${VERSION}`)).rejects.toThrow("can't read http://127.0.0.1:1/")
  } finally {
    delete process.env['XDG_CACHE_HOME']
    rmSync(cache, { recursive: true, force: true })
  }
})
