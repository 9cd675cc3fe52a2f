import { expect, test } from '@jest/globals'
import { chooseVersion } from '../../../src/actions/provision-nodes/choose-version.ts'
import { provisionNodes } from '../../../src/actions/provision-nodes/provision-nodes.ts'
import { names } from '../../../src/decisions/state/names.ts'
import { excludes } from '../../../src/decisions/values/version.ts'
import { ensureSecret } from '../../../src/platform/aws/parameters.ts'
import { fakeCluster } from '../../simulator/fake-cluster.ts'

test.each([
  ['v1.35.4+rke2r1', false],
  ['v1.35.5+rke2r1', true],
  ['v1.35', false],
  ['v1.3', true],
  ['v1.36', true],
  ['stable', false],
  ['latest', false],
])('%s excludes v1.35.4+rke2r1: %s', (version, answer) => {
  expect(excludes(version, 'v1.35.4+rke2r1')).toBe(answer)
})

test('another version than that of the machines is an error, and a running cluster keeps its own', async () => {
  const { context, contextOf } = await fakeCluster({ servers: 1, agents: 0, 'min-zones': 1 })
  await provisionNodes.run(context)
  const other = contextOf({ 'rke2-version': 'v1.36.3+rke2r1' })
  const choose = async () => chooseVersion(other, await other.nodes())
  await expect(choose()).rejects.toFailWith(
    'version-mismatch',
    /v1\.35\.4.*v1\.36\.3/,
    'rke2-version: v1.35.4+rke2r1',
  )
  await ensureSecret(context.aws.ssm, {
    name: names.kubeconfig('pr-42'),
    value: 'kubeconfig',
    description: 'Kubeconfig',
    tags: {},
  })
  expect(await choose()).toBe('v1.35.4+rke2r1')
})

test.each([
  ['v1.30.1+rke2r1', /older than the releases/],
  ['v1.99.0+rke2r1', /newer than the releases/],
])('a new cluster with %s gets a warning, in a plan too', async (version, words) => {
  const { contextOf, lines } = await fakeCluster()
  const context = contextOf({ 'rke2-version': version })
  expect(await chooseVersion(context, await context.nodes())).toBe(version)
  expect(lines.filter((line) => line.startsWith('warning'))).toEqual([expect.stringMatching(words)])
})
