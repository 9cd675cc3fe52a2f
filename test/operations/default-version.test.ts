import { readFileSync } from 'node:fs'
import { expect, test } from '@jest/globals'
import { DEFAULT_RELEASE } from '../../local-cloud/src/host/releases/known-releases.ts'
import { DEFAULT_MINOR } from '../../src/decisions/rke2/default-minor.ts'
import { ONE, running } from './running.ts'

const versionsOf = (machines) => [...new Set(machines().map(({ version }) => version))]

test('a new cluster gets the latest patch of the default minor', async () => {
  const { machines } = await running()
  expect(versionsOf(machines)).toEqual([DEFAULT_RELEASE])
  expect(DEFAULT_RELEASE.startsWith(`${DEFAULT_MINOR}.`)).toBe(true)
})

test.each(['up shop', 'plan shop', 'scale shop --agents 2', 'upgrade shop', 'upgrade shop --restart'])(
  '%s leaves an older cluster on its version, with a setting that the default would refuse',
  async (line) => {
    const config = `--rke2-server-config 'ingress-controller: ingress-nginx'`
    const { ok, machines } = await running(`${ONE} --rke2-version v1.35 ${config}`)
    const { text } = await ok(line.startsWith('scale') ? line : `${line} ${config}`)
    expect(versionsOf(machines)).toEqual(['v1.35.4+rke2r1'])
    expect(text).not.toContain(DEFAULT_MINOR)
  },
)

test.each([
  ['docs/rke2-settings.md', `New clusters get the latest patch of RKE2 ${DEFAULT_MINOR}.`],
  ['docs/tutorial-aws.md', DEFAULT_RELEASE],
  ['docs/local-cloud.md', `rke2-version: ${DEFAULT_MINOR}.`],
  ['actions/local-cloud/README.md', `rke2: ${DEFAULT_MINOR}`],
  ['actions/provision-nodes/README.md', `rke2-version: ${DEFAULT_RELEASE}`],
])('%s names the default', (file, words) => {
  expect(readFileSync(file, 'utf8')).toContain(words)
})
