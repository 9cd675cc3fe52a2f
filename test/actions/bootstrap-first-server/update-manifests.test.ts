import { expect, test } from '@jest/globals'
import { ONE, running } from '../../operations/running.ts'
import { failing } from '../../simulator/nodes/script.ts'

const manifest = (name: string) => `'{apiVersion: v1, kind: Namespace, metadata: {name: ${name}}}'`
const up = (name: string) => `up shop --manifests ${manifest(name)} --checks api`
const updatesIn = ({ scripts }) =>
  scripts.filter(({ name }) => name === 'update-manifest').map(({ settings }) => settings)
const withShop = () => running(`${ONE} --manifests ${manifest('shop')}`)

test('manifests that are repeated or left out are not applied again', async () => {
  const { ok } = await withShop()
  expect(updatesIn(await ok(up('shop')))).toEqual([])
  expect(updatesIn(await ok('up shop --checks api'))).toEqual([])
})

test.each([up('other'), `uses bootstrap-first-server shop --manifests ${manifest('other')}`])(
  'a changed file is applied once: %s',
  async (line) => {
    const { ok } = await withShop()
    expect(updatesIn(await ok(line))).toMatchObject([{ FILE: 'own-manifests.yaml', WAS_APPLIED: 'true' }])
    expect(updatesIn(await ok(line))).toEqual([])
  },
)

test('the correction of a file that was never applied is left to RKE2', async () => {
  const { ok, account } = await withShop()
  account.scripts['addon-checksums'] = () => ({ 'own-manifests': '' })
  expect(updatesIn(await ok(up('other')))).toMatchObject([{ WAS_APPLIED: 'false' }])
})

test('none withdraws every file', async () => {
  const { ok } = await withShop()
  const { scripts } = await ok('up shop --manifests none --checks api')
  expect(scripts.filter(({ name }) => name === 'withdraw-manifests')).toMatchObject([
    { settings: { KEPT: '' } },
  ])
})

test('a change that the API refuses names the file and the reason', async () => {
  const { run, account } = await withShop()
  account.scripts['update-manifest'] = failing('field is immutable')
  expect(await run(up('other'))).toFailWith('manifest-refused', 'own-manifests.yaml', 'field is immutable')
})
