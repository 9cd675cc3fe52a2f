import { execFileSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, expect, test } from '@jest/globals'
import {
  dataDirectoryOf,
  digestOf,
  isOptional,
  packWithoutLayers,
  readImages,
} from '../../../src/host/preinstall/release-images.ts'

const base = mkdtempSync(join(tmpdir(), 'release-images-'))
afterAll(() => rmSync(base, { recursive: true }))
const [UNPACKED, PACKED] = ['a'.repeat(64), 'b'.repeat(64)]

function read(layer: string, name = 'rancher/mirrored-pause:3.6') {
  const directory = mkdtempSync(join(base, 'archive-'))
  const files = {
    'manifest.json': JSON.stringify([{ Config: 'config', RepoTags: [name], Layers: [layer] }]),
    config: JSON.stringify({ rootfs: { diff_ids: [`sha256:${UNPACKED}`] } }),
    [layer]: 'layer',
  }
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(directory, path)), { recursive: true })
    writeFileSync(join(directory, path), text)
  }
  return readImages(directory)[0]
}

test.each([
  ['docker save', `blobs/sha256/${UNPACKED}`, UNPACKED, false],
  ['docker save with containerd’s store', `blobs/sha256/${PACKED}`, PACKED, true],
  ['docker save before 25', `${PACKED}/layer.tar`, UNPACKED, false],
  ['crane pull', `${PACKED}.tar.gz`, PACKED, true],
])('an archive of %s is read', (_, path, sha256, isCompressed) => {
  expect(read(path)).toMatchObject({
    name: 'docker.io/rancher/mirrored-pause:3.6',
    layers: [{ sha256, isCompressed, size: 5 }],
  })
})

test('a layer outside of the archive is refused, because its file would be deleted', () => {
  expect(() => read('../other')).toThrow('must be inside the archive')
})

test('the runtime image goes where published releases have it', () => {
  for (const directory of ['v1.33.7-rke2r3-57124bb8b02e', 'v1.36.2-rke2r1-c4fd787d50a5'])
    expect(dataDirectoryOf({ name: `docker.io/rancher/rke2-runtime:${directory.slice(0, -13)}` })).toBe(
      directory,
    )
})

test('an unknown image is unpacked, like those that run by default', () => {
  const names = ['mirrored-cilium-cilium', 'mirrored-cilium-cilium-envoy', 'kube-webhook-certgen', 'new']
  expect(names.filter((name) => isOptional(read('layer', `rancher/${name}:v1`)))).toEqual([names[1]])
})

test('the archive for containerd leads from the name to the layer', () => {
  const image = read(`${PACKED}.tar.gz`)
  const member = (path: string) =>
    String(execFileSync('tar', ['-xO', path], { input: packWithoutLayers([image]) }))
  const [{ digest, annotations }] = JSON.parse(member('index.json')).manifests
  expect([digest, annotations]).toEqual([digestOf(image), { 'io.containerd.image.name': image.name }])
  const manifest = member(`blobs/${digest.replace(':', '/')}`)
  expect(digest).toContain(createHash('sha256').update(manifest).digest('hex'))
  expect(JSON.parse(manifest).layers).toEqual([
    { digest: `sha256:${PACKED}`, size: 5, mediaType: expect.stringMatching(/gzip$/) },
  ])
})
