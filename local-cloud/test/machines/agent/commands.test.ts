import { expect, test } from '@jest/globals'
import { skipWaits } from '../../../../test/simulator/skip-waits.ts'
import { createCommands } from '../../../src/machines/agent/commands.ts'

const mainSteps = [{ action: 'aws:runShellScript', name: 'only', inputs: { runCommand: ['true'] } }]
const command = { CommandId: 'c-1', DocumentName: 'd', DocumentContent: { schemaVersion: '2.2', mainSteps } }

test('a command whose worker was lost in a reboot fails a minute later', async () => {
  const time = skipWaits()
  const state = { payload: JSON.stringify(command), results: [], running: { boot: 'earlier' } }
  const store = {
    unfinished: () => [['c-1', state]],
    stepDirectory: () => '/nowhere',
    save() {},
    finish() {},
  }
  const statuses: string[] = []
  const api = { reply: (_, { documentStatus }) => statuses.push(documentStatus) }
  await createCommands({ api, store, speed: 1 }).resume()
  await time.pass(59_000)
  expect(statuses).toEqual([])
  await time.pass(2000)
  expect(statuses).toEqual(['Failed'])
})
