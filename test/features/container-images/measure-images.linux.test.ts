import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { afterAll, afterEach, expect, test } from '@jest/globals'
import { findImageSources } from '../../../src/features/container-images/image-sources.ts'
import { measureImages } from '../../../src/features/container-images/measure-images.ts'
import { silentLog } from '../../../src/runtime/log.ts'
import { cleanUpAfterEach } from '../../after-test.ts'
import { imageOf, layoutFiles, writeArchive } from './make-archive.ts'

const afterTest = cleanUpAfterEach()

const home = mkdtempSync(join(tmpdir(), 'measure-'))
const { PATH } = process.env
afterEach(() => Object.assign(process.env, { PATH }))
afterAll(() => rmSync(home, { recursive: true }))

const { signal } = new AbortController()
const measure = (item: string) => measureImages([item], signal)
const LAYER = gzipSync(Buffer.alloc(5e6))
const save = (name: string) =>
  writeArchive(
    join(home, name),
    layoutFiles({ 'io.containerd.image.name': 'shop:pr' }, [imageOf([LAYER, 'plain', LAYER])]),
  )

test('compressed layers count with their unpacked size, each once', async () => {
  const path = save('layers.tar')
  expect(await measure(path)).toBe(5e6 + 5)
  const [source] = await findImageSources([path], { log: silentLog, signal })
  afterTest(() => source.close())
  expect(await source.read()).toMatchObject([{ unpackedBytes: 5e6 + 5 }])
})

test('an archive that is compressed as a whole is estimated, and a pipe is not opened', async () => {
  const path = `${save('whole.tar')}.gz`
  execFileSync('sh', ['-c', 'gzip whole.tar; mkfifo pipe'], { cwd: home })
  expect(await measure(path)).toBe(3 * statSync(path).size)
  expect(await measure(join(home, 'pipe'))).toBe(0)
})

test.each([
  ['Docker’s classic store', 'docker', "printf '0\\n150\\n45\\n'", 195, 195],
  ['containerd’s store', 'docker', "printf '0\\n150\\n45\\n'", 64, 195],
  ['containerd’s store with the sum of both sizes', 'docker', "printf '0\\n150\\n45\\n'", 259, 195],
  ['containerd’s store, never unpacked', 'docker', 'exit 1', 64, 192],
  ['Podman', 'podman', 'exit 1', 195, 195],
])('an image in %s', async (_, engine, history, size, expected) => {
  const bin = mkdtempSync(join(home, 'bin-'))
  const script = `#!/bin/sh\nif [ "$1 $2" = 'history --human=false' ]; then ${history}; else echo ${size}; fi`
  writeFileSync(join(bin, engine), script, { mode: 0o755 })
  process.env['PATH'] = bin
  expect(await measure('shop:pr')).toBe(expected)
})
