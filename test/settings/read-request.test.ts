import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from '@jest/globals'
import { readRequest } from '../../src/settings/read-request.ts'
import { start } from '../operations/running.ts'

const directory = mkdtempSync(join(tmpdir(), 'rke2-action-config-'))
afterAll(() => rmSync(directory, { recursive: true }))

test.each([
  ['', 1],
  ['\n', 1],
  ['# three servers\n', 0],
])('a config file with %j gives %i warnings', (text, count) => {
  const config = join(directory, 'cluster.yaml')
  writeFileSync(config, text)
  const warnings = []
  readRequest({ 'cluster-name': 'pr-42', config }, { warning: (message) => warnings.push(message) })
  expect(warnings).toHaveLength(count)
})

test.each(['rke2-config', 'rke2-agent-config', 'cilium-values', 'manifests'])(
  'an empty file for %s gives one warning, also if config names it',
  async (input) => {
    const path = join(directory, 'empty.yaml')
    const config = join(directory, 'with-empty.yaml')
    writeFileSync(path, '')
    writeFileSync(config, `${input}: ${path}`)
    const { ok } = await start()
    for (const option of [`--${input} ${path}`, `--config ${config}`])
      expect((await ok(`plan shop ${option}`)).text.match(/empty\.yaml is empty/g)).toHaveLength(1)
  },
)
