import { tmpdir } from 'node:os'
import { expect, test } from '@jest/globals'
import { checkSpaceToExtract, planDisks } from '../../../src/host/launcher/check-disk.ts'

const plan = (contents) => () =>
  planDisks({ servers: 3, agents: 99_997 }, { releaseBytes: 1.2e9, imageBytes: 0, ...contents }, tmpdir())

test('a machine needs 9.4 GB and the host 2 GB', () => {
  expect(plan({})).toThrow('needs 940002.0 GB of disk space')
})

test('machines that share the release need 1.4 GB each, and twice the user’s images', () => {
  const releaseDisk = { bytes: 1.2e9 }
  expect(plan({ releaseDisk })).toThrow('needs 140002.0 GB')
  expect(plan({ releaseDisk, imageBytes: 1e9 })).toThrow('with 1000 MB of your images, needs 340004.0 GB')
})

test('a release of 0.64 GB gets the 2.2 GB to which it extracts, and half its size for its layers', () => {
  // A hundred thousand times as much fits on no disk.
  const check = () => checkSpaceToExtract(0.64e14, tmpdir())
  expect(check).toThrow('needs 256000.0 GB')
})

test('the space that compressed layers still need is planned too', () => {
  expect(plan({ releaseDisk: { bytes: 1.2e9, parts: { growthBytes: 3e9 } } })).toThrow('needs 140005.0 GB')
})
