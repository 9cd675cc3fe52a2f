import { expect, test } from '@jest/globals'
import { play } from './play.ts'

const ONE = '--servers 1 --agents 1 --balancer none'

test('machines shut down when their time is over', async () => {
  const { run, wait, machines } = await play()
  expect(await run(`up a ${ONE} --ttl 90m`)).toMatchObject({ exitCode: 0 })
  await wait('89m')
  expect(machines().map(({ name, isReady }) => [name, isReady])).toEqual([
    ['a-agent-1', true],
    ['a-server-1', true],
  ])
  await wait('2m')
  expect(machines()).toEqual([])
})

test('a run that is killed makes no further call, and the next one continues', async () => {
  const { run, machines } = await play()
  const killed = await run(`up a ${ONE}`, { signal: 'SIGKILL', at: /start-first-server/ })
  expect(killed.exitCode).toBeNull()
  expect(killed.calls).not.toContain('SendCommand join-agent')
  expect(await run('up a')).toMatchObject({ exitCode: 0 })
  expect(machines().map(({ isReady }) => isReady)).toEqual([true, true])
})

test('an action has outputs, and its post step knows how the job has ended', async () => {
  const { run, machines } = await play()
  const { exitCode, outputs } = await run(`uses cluster a ${ONE} --teardown on-failure -- false`)
  expect([exitCode, outputs['verdict']]).toEqual([1, 'pass'])
  expect(machines()).toEqual([])
})
