import { expect, test } from '@jest/globals'
import { running } from './running.ts'

test.each([
  ['join-servers', 'the only server has joined'],
  ['install-cilium', 'Cilium runs on'],
])('%s waits for the only server if it answers too slowly for a moment', async (action, outcome) => {
  const { ok, account } = await running()
  const answer = account.scripts['await-server']
  let asked = 0
  account.scripts['await-server'] = (on) => ({
    ...answer(on),
    ...(asked++ < 2 && { readyz: false, voter: false }),
  })
  expect((await ok(`uses ${action} shop`)).text).toContain(outcome)
})

test('join-servers accepts the only server once it has confirmed its vote, even if it is slow again', async () => {
  const { ok, account } = await running()
  account.amend('await-server', ({ settings }) => settings.WITHIN === '0' && { readyz: false, voter: false })
  await ok('uses join-servers shop')
})
