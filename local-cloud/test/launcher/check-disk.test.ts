import { mkdtempSync, rmSync, truncateSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from '@jest/globals'
import { planDisks } from '../../src/launcher/check-disk.ts'
import type { Artifacts } from '../../src/launcher/releases/open-artifacts.ts'

const directory = mkdtempSync(join(tmpdir(), 'check-disk-'))
afterAll(() => rmSync(directory, { recursive: true }))

// A sparse file, as large as a published release.
writeFileSync(join(directory, 'images.tar.zst'), '')
truncateSync(join(directory, 'images.tar.zst'), 1.2e9)
const artifacts = { releases: [{ directory }] } as unknown as Artifacts
const nodes = { servers: 3, agents: 99_997 }

test('a machine needs 8.2 GB and the host 2 GB', async () => {
  await expect(planDisks(nodes, artifacts, directory)).rejects.toThrow('needs 820002.0 GB of disk space')
})

test('machines that share the release need 1.4 GB each, and twice the user’s images', async () => {
  const shared = { ...artifacts, releaseDisk: { bytes: 1.2e9 } }
  await expect(planDisks(nodes, shared, directory)).rejects.toThrow('needs 140002.0 GB')
  await expect(planDisks(nodes, { ...shared, imageBytes: 1e9 }, directory)).rejects.toThrow(
    'with 1000 MB of your images, needs 340004.0 GB',
  )
})
