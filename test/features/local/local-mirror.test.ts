import { afterEach, expect, test } from '@jest/globals'
import { withLocalMirror } from '../../../src/features/local/local-mirror.ts'
import { useAccount } from '../../../src/platform/aws/account.ts'
import { readRequest } from '../../../src/settings/read-request.ts'

afterEach(() => useAccount({}))

function runWith(given: object, { isPreinstalled = true } = {}) {
  const local = { region: 'eu-west-1', mirror: {}, sources: {}, endsWithJob: true, isPreinstalled }
  useAccount({ endpoint: 'http://127.0.0.1:1', local })
  const inputs = { given: { 'cluster-name': 'shop', ...given } }
  const { spec, requested } = readRequest(inputs.given)
  return withLocalMirror(inputs, { spec, chosen: requested.chosen }, {})
}

test('a later step can’t set what the shared installation of RKE2 can’t do', async () => {
  const run = runWith({
    'rke2-config': { snapshotter: 'native' },
    'rke2-server-config': { 'embedded-registry': true },
  })
  await expect(run).rejects.toFailWith(
    'settings-invalid',
    'rke2-config: snapshotter',
    'rke2-server-config: embedded-registry',
  )
})

test('a later step may turn such a setting off, and on where each node has its own installation', async () => {
  const own = { 'rke2-config': { snapshotter: 'native' } }
  expect(await runWith(own, { isPreinstalled: false })).toMatchObject({ given: own })
  const off = { 'rke2-server-config': { 'embedded-registry': false } }
  expect(await runWith(off)).toMatchObject({ given: off })
})
