import { execFileSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { expect, test } from '@jest/globals'
import { digestOf, packWithoutLayers } from '../../../src/host/preinstall/release-images.ts'
import { PACKED, read } from './an-image.ts'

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
