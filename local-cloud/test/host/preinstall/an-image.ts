import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll } from '@jest/globals'
import { readImages } from '../../../src/host/preinstall/release-images.ts'

const base = mkdtempSync(join(tmpdir(), 'release-images-'))
afterAll(() => rmSync(base, { recursive: true }))
export const [UNPACKED, PACKED] = ['a'.repeat(64), 'b'.repeat(64)]

export function read(layer: string, name = 'rancher/mirrored-pause:3.6', content: string | Buffer = 'layer') {
  const directory = mkdtempSync(join(base, 'archive-'))
  const files = {
    'manifest.json': JSON.stringify([{ Config: 'config', RepoTags: [name], Layers: [layer] }]),
    config: JSON.stringify({ rootfs: { diff_ids: [`sha256:${UNPACKED}`] } }),
    [layer]: content,
  }
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(directory, path)), { recursive: true })
    writeFileSync(join(directory, path), text)
  }
  return readImages(directory)[0]
}
