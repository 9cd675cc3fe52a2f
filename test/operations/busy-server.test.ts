import { expect, test } from '@jest/globals'
import { running } from './running.ts'

test('the only server is waited for if it answers too slowly for a moment', async () => {
  const { ok, account } = await running()
  const answer = account.scripts['await-server']
  let asked = 0
  account.scripts['await-server'] = (on) => ({
    ...answer(on),
    ...(asked++ < 2 && { readyz: false, voter: false }),
  })
  expect((await ok('uses join-servers shop')).text).toContain('every server has already joined')
})
