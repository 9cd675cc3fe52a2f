import { beforeEach, expect, test } from '@jest/globals'
import { runTogether } from '../../../src/platform/nodes/run-together.ts'
import { systemClock } from '../../../src/runtime/clock.ts'
import { UserError } from '../../../src/runtime/errors.ts'
import { skipWaits } from '../../simulator/skip-waits.ts'

beforeEach(() => void skipWaits())

const contextOf = (more = {}) => ({ signal: new AbortController().signal, ...more })

test('returns all results, in order', async () => {
  const slow = async () => {
    await systemClock.sleep(5)
    return 'slow'
  }
  expect(await runTogether(contextOf(), [slow, () => 2, () => undefined])).toEqual(['slow', 2, undefined])
})

test('a failure aborts the other steps, and is thrown once, after they have ended', async () => {
  const ended: string[] = []
  const failure = new UserError('no load balancer', { hint: 'none' })
  const waiting = async ({ signal }: { signal: AbortSignal }) => {
    try {
      await systemClock.sleep(60_000, signal)
    } catch (cause) {
      await systemClock.sleep(20)
      ended.push('waiting')
      throw new UserError('the launch was stopped', { cause })
    }
  }
  const failing = () => Promise.reject(failure)
  await expect(runTogether(contextOf(), [waiting, failing])).rejects.toBe(failure)
  expect(ended).toEqual(['waiting'])
})

test('a second failure of its own is reported too', async () => {
  const late = async () => {
    await systemClock.sleep(5)
    throw new Error('two')
  }
  const both = runTogether(contextOf(), [late, () => Promise.reject(new Error('one'))])
  await expect(both).rejects.toMatchObject({ errors: [{ message: 'one' }, { message: 'two' }] })
})

test('scripts that other steps run on nodes are cancelled, in nested steps too', async () => {
  const run = (_script: unknown, _nodes: unknown, signal?: AbortSignal) =>
    systemClock.sleep(60_000, signal).then(() => [])
  const context = contextOf({ runner: { run } })
  const script = { name: 'install' }
  const failure = new Error('refused')
  const steps = [
    (own) => runTogether(own, [({ runner }) => runner.run(script, [])]),
    () => Promise.reject(failure),
  ]
  await expect(runTogether(context, steps)).rejects.toBe(failure)
})

test('a cancelled run stops all steps with its reason', async () => {
  const controller = new AbortController()
  const reason = new UserError('Cancelled (SIGINT).')
  const wait = ({ signal }: { signal: AbortSignal }) => systemClock.sleep(60_000, signal)
  const running = runTogether({ signal: controller.signal }, [wait, wait])
  controller.abort(reason)
  await expect(running).rejects.toBe(reason)
})
