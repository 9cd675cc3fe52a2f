import { expect, test } from '@jest/globals'
import { ONE, start } from './running.ts'

test('on AWS, up waits for DNS', async () => {
  const { scripts } = await (await start()).ok(`up shop ${ONE} --profile quick`)
  expect(scripts.filter(({ name }) => name === 'await-system')).toMatchObject([
    { settings: { SCOPE: 'dns' } },
  ])
})

test.each(['up', 'plan'])('on AWS, %s refuses a port of this machine', async (command) => {
  const { exitCode, text, scripts } = await (await start()).run(`${command} shop --expose 8080:80`)
  expect(text).toContain('8080:80 only works with cloud: local')
  expect(exitCode).not.toBe(0)
  expect(scripts).toEqual([])
})

test('in a new cluster, the time for DNS begins once Cilium has its datapath, however long that compiles', async () => {
  const { ok, account } = await start()
  let probes = 0
  account.amend('cilium-agent', () => ++probes < 10 && { endpoint: 'regenerating' })
  const names = (await ok(`up shop ${ONE} --profile quick`)).scripts.map(({ name }) => name)
  expect(names.slice(names.indexOf('await-system'))).not.toContain('cilium-agent')
  expect(probes).toBeGreaterThanOrEqual(10)
})
