import { expect, test } from '@jest/globals'
import { ONE, running, start } from '../../operations/running.ts'
import { invited, SIZE } from '../own-machines/invited.ts'

const PROXY = '--node-proxy http://proxy.corp:3128'

test('own machines get a new proxy at once, and the run says what must restart', async () => {
  const { ok, account } = await invited(`--machines own ${SIZE} --ttl 4h`, ['server-1'])
  await ok(`up site --machines own ${SIZE}`)
  expect((await ok(`up site ${PROXY}`)).text).toMatch(/upgrade site .*--restart/)
  expect((await ok('upgrade site --restart')).scripts.map(({ name }) => name)).toContain('upgrade-rke2')
  expect((await ok('list')).text).not.toContain('pending')
  await ok('up site --node-proxy none')
  expect(account.sent.findLast(({ name }) => name === 'set-proxy').settings.PROXY_URL).toBe('')
})

test('a cluster whose stored settings are older than node-proxy gets new machines for it', async () => {
  const { ok, account, call } = await running()
  const Name = '/rke2-action/settings.shop/1'
  const { 'node-proxy': _, 'node-ca': __, ...older } = JSON.parse(account.readParameter(Name))
  await call('ssm', 'PutParameter', {
    Name,
    Value: JSON.stringify(older),
    Type: 'SecureString',
    Overwrite: true,
  })
  expect((await ok(`plan shop ${PROXY}`)).text).toMatch(/replace shop-agent-1 .*node-proxy/)
})

test('with a proxy that needs a login, EC2 nodes reach Systems Manager without it', async () => {
  const { account, ok } = await start()
  await ok(`up shop ${ONE} --checks api --node-proxy http://ci:hunter2@proxy.corp:3128`)
  const { settings } = account.sent.findLast(({ name }) => name === 'set-proxy')
  expect(settings.DIRECT_HOSTS.split(',')).toContain('ssmmessages.eu-west-1.amazonaws.com')
})
