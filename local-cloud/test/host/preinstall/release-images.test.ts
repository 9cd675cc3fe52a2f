import { gzipSync } from 'node:zlib'
import { expect, test } from '@jest/globals'
import { dataDirectoryOf, isOptional, measureImages } from '../../../src/host/preinstall/release-images.ts'
import { PACKED, read, UNPACKED } from './an-image.ts'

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

const LAYER = gzipSync(Buffer.alloc(100_000))

test('a compressed layer is measured as it will be unpacked, once for all images that share it', () => {
  const images = ['a:1', 'b:1'].map((name) => read(`${PACKED}.tar.gz`, name, LAYER))
  expect(measureImages(images)).toEqual({ packed: LAYER.length, installed: 100_000 })
})

test('the layer of an optional image stays compressed', () => {
  const image = read(`${PACKED}.tar.gz`, 'rancher/klipper-lb:v1', LAYER)
  expect(measureImages([image]).installed).toBe(LAYER.length)
})
