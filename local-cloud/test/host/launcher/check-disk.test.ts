import { tmpdir } from 'node:os'
import { expect, test } from '@jest/globals'
import { planDisks } from '../../../src/host/launcher/check-disk.ts'

const plan = (contents) => () =>
  planDisks({ servers: 3, agents: 99_997 }, { releaseBytes: 1.2e9, imageBytes: 0, ...contents }, tmpdir())

test('a machine needs 8.2 GB and the host 2 GB', () => {
  expect(plan({})).toThrow('needs 820002.0 GB of disk space')
})

test('machines that share the release need 1.4 GB each, and twice the user’s images', () => {
  const releaseDisk = { bytes: 1.2e9 }
  expect(plan({ releaseDisk })).toThrow('needs 140002.0 GB')
  expect(plan({ releaseDisk, imageBytes: 1e9 })).toThrow('with 1000 MB of your images, needs 340004.0 GB')
})
