import { expect, test } from '@jest/globals'
import { AwsFault } from '../../../local-cloud/src/simulated-aws/wire/service.ts'
import { ONE, running, start } from '../../operations/running.ts'

/** Denies the calls of an operation for which `when` is true. */
function deny({ account }: Awaited<ReturnType<typeof start>>, name: string, when: (input) => boolean) {
  const [service, operation] = name.split(':')
  const handle = account.handlers[service][operation]
  account.handlers[service][operation] = (input, call) => {
    if (when(input)) throw new AwsFault('AccessDenied', `${operation} is denied`)
    return handle(input, call)
  }
}

test('a backup whose server could not delete older ones succeeds with a warning', async () => {
  const { ok, account } = await running(`${ONE} --backup-to s3://acme`)
  const take = account.scripts['take-backup']
  account.scripts['take-backup'] = (on) => ({
    ...take(on),
    tidyError: 'DELETE s3://acme/1.json: AccessDenied',
  })
  expect((await ok('backup shop')).text).toMatch(
    /saved and read back.*\n.*older .* could not be deleted: DELETE .*AccessDenied.*lifecycle rule/,
  )
})

test('a save is complete although its tag stays on the machines', async () => {
  const played = await running()
  let isDenied = true
  deny(played, 'ec2:DeleteTags', () => isDenied)
  const { text } = await played.ok('save shop --as golden')
  expect(text).toMatch(/still have the tag .* is denied.*rke2-action up shop/)
  isDenied = false
  await played.ok('up shop')
  await played.ok('backup shop --on-server')
})

test('an image that failed is reported as such, also if it can’t be deleted', async () => {
  const played = await start()
  played.world.faults.inject({ name: 'image-fails', count: 1 })
  deny(played, 'ec2:DeregisterImage', () => true)
  const { exitCode, text } = await played.run('bake-image')
  expect([exitCode, text]).toEqual([1, expect.stringContaining('EC2 could not create the image')])
})
