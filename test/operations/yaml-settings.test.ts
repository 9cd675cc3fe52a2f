import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, test } from '@jest/globals'
import { ONE, start } from './running.ts'

const directory = mkdtempSync(join(tmpdir(), 'rke2-action-yaml-'))
afterAll(() => rmSync(directory, { recursive: true, force: true }))

function config(text: string): string {
  writeFileSync(join(directory, 'cluster.yaml'), text)
  return `--config ${join(directory, 'cluster.yaml')}`
}

test('values that the first server’s command has no room for are refused before a machine exists', async () => {
  const { ok, refused } = await start()
  const values = (bytes: number) => config(`cilium-values: { podAnnotations: { a: ${'x'.repeat(bytes)} } }`)
  const [, excess] =
    /(\d+) bytes too long/.exec(await refused(`up shop ${ONE} ${values(20_000)}`, 'settings-too-long')) ?? []
  await ok(`up shop ${ONE} ${values(20_000 - Number(excess) - 3)}`)
  await ok(`up shop ${values(39_000)}`)
})
