import { expect, test } from '@jest/globals'
import { errorCode, eventually, startCloud } from './start-cloud.ts'

/** Sends a command to two nodes that fails on the first before it is delivered to the second. */
async function secondAfterFailure(MaxErrors: string | undefined): Promise<string> {
  const cloud = startCloud({ answer: () => ({ exitCode: 1, stdout: '' }) })
  await cloud.createProfile('p')
  const ids = [await cloud.launchOne(WITH_ROLE), await cloud.launchOne(WITH_ROLE)]
  const send = () =>
    cloud.call('ssm', 'SendCommand', {
      DocumentName: 'AWS-RunShellScript',
      Parameters: { commands: ['false'] },
      InstanceIds: ids,
      MaxErrors,
    })
  await eventually(
    () => errorCode(send()),
    (code) => code !== 'InvalidInstanceId',
  )
  // A stopped machine gets no messages, so the command waits.
  await cloud.machines.stop(ids[1] ?? '', { hard: true } as never)
  const { Command } = await send()
  for (;;) {
    const { CommandInvocations: found } = await cloud.call('ssm', 'ListCommandInvocations', {
      CommandId: Command.CommandId,
    })
    const details = new Map(found.map(({ InstanceId, StatusDetails }) => [InstanceId, StatusDetails]))
    if (details.get(ids[0]) === 'Failed') return String(details.get(ids[1]))
    await new Promise((done) => setTimeout(done, 5))
  }
}
const WITH_ROLE = { IamInstanceProfile: { Name: 'p' } }

test.each([
  ['by default the first failure keeps it from the others', undefined, 'Terminated'],
  ['with 100% each node answers for itself', '100%', 'Pending'],
])('a command that fails on one node: %s', async (_, maxErrors, details) => {
  expect(await secondAfterFailure(maxErrors)).toBe(details)
})
