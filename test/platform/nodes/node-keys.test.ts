import { expect, test } from '@jest/globals'
import { ONE, start } from '../../operations/running.ts'
import { forgetKey } from '../../simulator/nodes/open-command.ts'

const countOf = ({ calls }, name: string) => calls.filter((call) => call === `SendCommand ${name}`).length

test('a run asks its nodes for their keys once', async () => {
  const { ok } = await start()
  expect(countOf(await ok('up shop --servers 3 --agents 3'), 'node-key')).toBe(1)
})

test('nodes with new keys get the script again, and run it once', async () => {
  const { ok, account } = await start()
  const { ready } = account.scripts
  account.scripts['ready'] = (on) => {
    forgetKey(on.machine)
    return ready(on)
  }
  const result = await ok(`up shop ${ONE}`)
  const installs = result.scripts.filter(({ name }) => name === 'install-rke2')
  expect([installs.length, countOf(result, 'node-key')]).toEqual([2, 1])
})
