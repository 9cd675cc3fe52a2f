import { test } from '@jest/globals'
import { start } from '../operations/running.ts'

test('settings that are stored as null are unknown, and not empty', async () => {
  const { ok, refused } = await start({ from: '2e1b13ca-nulls' })
  for (const line of ['verify shop', 'up shop', 'scale shop']) await ok(line)
  await refused('scale shop --agents 2', 'settings-unknown', 'agent-labels')
})
