import { once } from 'node:events'
import { expect, test } from '@jest/globals'
import { lifeOf, mayBeRunning, processMark } from '../../src/runtime/process-mark.ts'
import { startIdleProcess } from '../idle-process.ts'

test('a process may be alive until it has ended', async () => {
  const child = startIdleProcess()
  const mark = processMark(child.pid)
  expect(mayBeRunning(mark)).toBe(true)
  child.kill('SIGKILL')
  await once(child, 'close')
  expect(mayBeRunning(mark)).toBe(false)
})

test('another process with the same pid is not the same process', () => {
  const [boot, namespace, pid, started] = processMark().split('/')
  expect(lifeOf(processMark())).toBe('living')
  expect(mayBeRunning([boot, namespace, pid, Number(started) + 1].join('/'))).toBe(false)
})

test.each([
  ['of another machine', '0e9c4b8e-0000-4000-8000-000000000000/pid:[4026531836]/1/1'],
  ['of another container', processMark().replace(/pid:\[\d+\]/, 'pid:[1]')],
  ['without a mark', ''],
])('a process %s may be alive', (_, mark) => {
  expect([lifeOf(mark), mayBeRunning(mark)]).toEqual(['unknown', true])
})
