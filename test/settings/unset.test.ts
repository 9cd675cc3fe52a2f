import { writeFileSync } from 'node:fs'
import { expect, test } from '@jest/globals'
import { ONE, running, start } from '../operations/running.ts'

const QUICK = '--checks api --api-access none'

test.each(['none', "'[]'"])('expose-cidrs: %s opens the port to nobody, also in later runs', async (none) => {
  const { ok, world } = await running(
    '--servers 1 --agents 1 --load-balancer internet-facing --allowed-cidrs 0.0.0.0/0 --expose 443 --expose-cidrs 203.0.113.0/24',
  )
  const openTo = () =>
    [...world.securityGroups.values()]
      .flatMap(({ rules }) => rules)
      .filter(
        ({ direction, fromPort, peer }) =>
          direction === 'ingress' && fromPort === 443 && /^(0|203)\./.test(peer.cidr),
      )
      .map(({ peer }) => peer.cidr)
  await ok(`uses cluster shop --expose-cidrs ${none} ${QUICK}`)
  expect(openTo()).toEqual([])
  await ok(`up shop ${QUICK}`)
  expect(openTo()).toEqual([])
  await ok(`up shop --expose-cidrs allowed-cidrs ${QUICK}`)
  expect(openTo()).toEqual(['0.0.0.0/0'])
})

test('none in a config file unsets a setting, and an input unsets that of the file', async () => {
  const { ok, machines, directory } = await running(`${ONE} --rke2-config 'debug: true'`)
  const debugOnNodes = () => machines().map(({ config }) => config.debug)
  expect(debugOnNodes()).toEqual([true, true])
  await ok(`upgrade shop --rke2-config none ${QUICK}`)
  expect(debugOnNodes()).toEqual([undefined, undefined])
  const backupsOnServer = () => machines().find(({ role }) => role === 'server').backup
  const file = `${directory}/cluster.yaml`
  writeFileSync(file, 'backup-to: s3://acme')
  await ok(`up shop --config ${file} --backup-to none ${QUICK}`)
  expect(backupsOnServer()).toBeUndefined()
  await ok(`up shop --config ${file} ${QUICK}`)
  expect(backupsOnServer()).toMatchObject({ bucket: 'acme' })
  writeFileSync(file, 'backup-to: none')
  await ok(`up shop --config ${file} ${QUICK}`)
  expect(backupsOnServer()).toBeUndefined()
})

test('on EC2, ttl: none needs protect', async () => {
  const { ok, refused } = await start({ addsTtl: false })
  await ok(`up shop ${ONE} --ttl 7d ${QUICK}`)
  await refused('up shop --ttl none', 'ttl-required', 'Nothing was changed', '--protect')
  expect((await ok(`up shop --ttl none --protect ${QUICK} --json`)).outputs['expires-at']).toMatch(/^9999/)
})
