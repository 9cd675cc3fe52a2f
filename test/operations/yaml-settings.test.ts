import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from '@jest/globals'
import { ONE, start } from './running.ts'

const directory = mkdtempSync(join(tmpdir(), 'rke2-action-yaml-'))
afterAll(() => rmSync(directory, { recursive: true, force: true }))

function config(text: string): string {
  writeFileSync(join(directory, 'cluster.yaml'), text)
  return `--config ${join(directory, 'cluster.yaml')}`
}

test('a cluster whose labels an earlier release read as numbers passes with the same file, and the run says what differs', async () => {
  const { ok } = await start()
  await ok(
    `up shop ${ONE} --tags cost-center=123 --agent-labels gen=7,v=2,team=a --agent-taints t=1:PreferNoSchedule`,
  )
  const file = config(`
tags: { cost-center: 00123 }
agent-labels: { gen: 07, v: 2.0, team: a }
agent-taints: [{ key: t, value: 01, effect: PreferNoSchedule }]`)
  const { text } = await ok(`up shop ${file}`)
  expect(text).toContain('gen=7 instead of gen=07')
  expect(text).toContain('t=1:PreferNoSchedule instead of t=01:PreferNoSchedule')
  expect(text).toContain('only new resources get the new tags')
})

test('values that the first server’s command has no room for are refused before a machine exists', async () => {
  const { ok, refused } = await start()
  const values = (bytes: number) => config(`cilium-values: { podAnnotations: { a: ${'x'.repeat(bytes)} } }`)
  const [, excess] =
    /(\d+) bytes too long/.exec(await refused(`up shop ${ONE} ${values(20_000)}`, 'settings-too-long')) ?? []
  await ok(`up shop ${ONE} ${values(20_000 - Number(excess) - 3)}`)
  await ok(`up shop ${values(39_000)}`)
})
