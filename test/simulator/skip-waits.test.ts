import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { createServer, get } from 'node:http'
import { Readable } from 'node:stream'
import { buffer } from 'node:stream/consumers'
import { setTimeout as realPause } from 'node:timers/promises'
import { createGzip } from 'node:zlib'
import { expect, test } from '@jest/globals'
import { systemClock } from '../../src/runtime/clock.ts'
import { whileAnswering } from './process/pending-work.ts'
import { skipWaits } from './skip-waits.ts'

/** The virtual milliseconds that `work` takes, while a timer is ready to move the time on. */
async function timeOf(work: () => Promise<unknown>): Promise<number> {
  skipWaits()
  setInterval(() => {}, 1000)
  const started = Date.now()
  await work()
  return Date.now() - started
}

async function request(answer: () => Promise<unknown>): Promise<void> {
  const server = createServer((_, response) => void answer().then(() => response.end()))
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const [response] = await once(
    get({ host: '127.0.0.1', port: server.address().port, agent: false }),
    'response',
  )
  await buffer(response)
  server.close()
}

test.each([
  ['a slow request', () => request(() => realPause(30))],
  ['a child process', () => once(spawn(process.execPath, ['-v']), 'exit')],
  ['compression', () => buffer(Readable.from([Buffer.alloc(5e6)]).pipe(createGzip()))],
])('virtual time stands still during %s', async (_, work) => {
  expect(await timeOf(work)).toBe(0)
})

test('a request takes exactly as long as its handler sleeps', async () => {
  expect(await timeOf(() => request(() => whileAnswering(() => systemClock.sleep(90_000))))).toBe(90_000)
})

test('the timeout of a signal is in virtual time too', async () => {
  expect(await timeOf(() => once(AbortSignal.timeout(600_000), 'abort'))).toBe(600_000)
})
