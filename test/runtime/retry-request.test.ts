import { expect, test } from '@jest/globals'
import { fetchWithRetry } from '../../src/runtime/http-request.ts'
import { describeCause } from '../../src/runtime/retry-request.ts'
import { always, flakyServer, OUTAGE, type ServerFailure } from '../flaky-server.ts'
import { recordPauses } from '../record-pauses.ts'

const GET = { method: 'GET', timeoutMs: 30_000 }

test('each retry is logged with the URL and its cause', async () => {
  recordPauses()
  const { url } = await flakyServer(OUTAGE)
  const lines: string[] = []
  expect(await fetchWithRetry(url, { ...GET, log: (line) => lines.push(line) })).toMatchObject({
    status: 200,
  })
  expect(lines).toEqual([
    `${url}: the server returned 503; retrying in 1 s`,
    `${url}: the server returned 429; retrying in 2 s`,
    expect.stringMatching(/(ECONNRESET|socket hang up); retrying in 4 s/),
    `${url}: the connection was closed in the middle of the response; retrying in 8 s`,
  ])
})

test('the last error has the last cause', async () => {
  const pauses = recordPauses()
  const { url } = await flakyServer(['reset', 408, 500, ...always(502)])
  await expect(fetchWithRetry(url, GET)).rejects.toThrow('the server returned 502 (6 attempts)')
  expect(pauses).toEqual([1, 2, 4, 8, 16])
})

test.each<[string, number]>([
  ['7', 7],
  ['86400', 60],
  ['Fri, 01 Jan 2100 00:00:00 GMT', 60],
  ['Thu, 01 Jan 2015 00:00:00 GMT', 1],
  ['soon', 1],
])('Retry-After: %s is a pause of %i s', async (retryAfter, seconds) => {
  const pauses = recordPauses()
  await fetchWithRetry((await flakyServer([[429, retryAfter]])).url, GET)
  expect(pauses).toEqual([seconds])
})

test.each<ServerFailure>([403, 404])('%i is not retried', async (status) => {
  expect(await fetchWithRetry((await flakyServer([status])).url, GET)).toMatchObject({ status })
})

test('a silent server is named as the cause', async () => {
  recordPauses()
  const { url } = await flakyServer([], () => {})
  await expect(fetchWithRetry(url, { ...GET, timeoutMs: 10 })).rejects.toThrow('no response within 0.01 s')
})

test('a cancellation ends the pause', async () => {
  const { url, requests } = await flakyServer(always([503, '60']))
  const cancel = new AbortController()
  const log = () => cancel.abort(new Error('cancelled'))
  await expect(fetchWithRetry(url, { ...GET, signal: cancel.signal, log })).rejects.toThrow('cancelled')
  expect(requests).toHaveLength(1)
})

test('a host with several addresses has a cause for each', () => {
  expect(describeCause(new AggregateError([new Error('refused'), new Error('unreachable')]))).toBe(
    'refused, unreachable',
  )
})
