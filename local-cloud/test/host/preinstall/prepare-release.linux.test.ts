import { execFileSync } from 'node:child_process'
import {
  appendFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { open } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { afterEach, beforeEach, expect, test } from '@jest/globals'
import { extractArchive } from '../../../src/host/preinstall/extract-archive.ts'
import { prepareRelease } from '../../../src/host/preinstall/prepare-release.ts'
import { hostArchitecture } from '../../../src/host/releases/architecture.ts'
import { checksumList, ciliumImages, coreImages } from '../../../src/host/releases/release-files.ts'

const arch = hostArchitecture()
const { PATH, XDG_CACHE_HOME = '' } = process.env
let directory: string
let archive: Buffer
const at = (...parts: string[]) => join(directory, ...parts)
const inCache = (name = '') => at('rke2-action/preinstalled', name)

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'prepare-release-'))
  // The archives are not compressed, so these tests need no zstd.
  writeFileSync(at('zstd'), '#!/bin/sh\nexec cat', { mode: 0o755 })
  Object.assign(process.env, { PATH: `${directory}:${PATH}`, XDG_CACHE_HOME: directory })
  writeFileSync(at('layer'), Buffer.alloc(2e6, 1))
  writeFileSync(
    at('manifest.json'),
    JSON.stringify([{ Config: 'config', RepoTags: ['a:1'], Layers: ['layer'] }]),
  )
  writeFileSync(at('config'), JSON.stringify({ rootfs: { diff_ids: [`sha256:${'0'.repeat(64)}`] } }))
  archive = execFileSync('tar', ['-cC', directory, 'layer', 'manifest.json', 'config'], { maxBuffer: 3e6 })
  for (const name of [coreImages(arch), ciliumImages(arch), checksumList(arch)])
    writeFileSync(at(name), archive)
})
afterEach(() => {
  Object.assign(process.env, { PATH, XDG_CACHE_HOME })
  rmSync(directory, { recursive: true })
})

const finish = (lines: string[] = []) =>
  prepareRelease((line) => lines.push(line)).finish({
    version: 'v1.35.0+rke2r1',
    directory,
    rke2: 'real',
    cilium: 'real',
  })

test('an archive is extracted while it is being downloaded', async () => {
  writeFileSync(at('part'), archive.subarray(0, 1e6))
  const download = async () => {
    while (!existsSync(at('out/layer'))) await setTimeout(10)
    appendFileSync(at('part'), archive.subarray(1e6))
    renameSync(at('part'), at('whole'))
  }
  await extractArchive(await open(at('part')), download(), at('out'))
  expect(readFileSync(at('out/layer')).equals(readFileSync(at('layer')))).toBe(true)
})

test('the next start finds the disk, unless the release has other files', async () => {
  const { file, parts } = await finish()
  expect(parts.images.map((one) => existsSync(join(one, 'layer')))).toEqual([true, true])
  renameSync(parts.file, file)
  expect(await finish()).toEqual({ file, version: 'v1.35.0+rke2r1', bytes: expect.any(Number) })
  appendFileSync(at(checksumList(arch)), 'rebuilt')
  expect(await finish()).toHaveProperty('parts')
})

test('a disk is little larger than its content, because a cache restores all of it', async () => {
  const { parts } = await finish()
  expect(statSync(parts.file).size).toBeLessThan(310e6)
})

test('a new disk replaces the others, and what a killed start has left', async () => {
  mkdirSync(inCache('rke2-local-cloud-1-999999999999'), { recursive: true })
  for (const name of ['notes', 'old.1.ext4', 'last.1.ext4']) writeFileSync(inCache(name), '')
  await finish()
  expect(readdirSync(inCache())).toEqual(['notes', expect.stringContaining(`-${process.pid}-`)])
})

test('if an archive can’t be extracted, nodes install the release themselves, and nothing stays', async () => {
  writeFileSync(at(ciliumImages(arch)), archive.subarray(0, 1e6))
  const lines: string[] = []
  expect(await finish(lines)).toBeUndefined()
  expect(lines.at(-1)).toMatch(/^warning: each node installs RKE2 by itself.*tar: /)
  expect(readdirSync(inCache())).toEqual([])
})
