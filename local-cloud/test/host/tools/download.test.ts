import { createHash } from 'node:crypto'
import { once } from 'node:events'
import { existsSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { createServer, type RequestListener, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test } from '@jest/globals'
import { recordPauses } from '../../../../test/record-pauses.ts'
import { skipWaits } from '../../../../test/simulator/skip-waits.ts'
import { download } from '../../../src/host/tools/download.ts'
import { withLock } from '../../../src/host/tools/with-lock.ts'

const content = Buffer.alloc(300_000, 'rke2')
const sha256 = createHash('sha256').update(content).digest('hex')
let directory: string
let server: Server | undefined
const logged: string[] = []
const log = (line: string) => logged.push(line)
const file = () => join(directory, 'file')

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'download-'))
  logged.length = 0
})
afterEach(() => {
  server?.closeAllConnections()
  server?.close()
  rmSync(directory, { recursive: true })
})

async function serve(listener: RequestListener): Promise<string> {
  server = createServer(listener).listen(0, '127.0.0.1')
  await once(server, 'listening')
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}/file`
}

/** Serves a file like GitHub: with a redirect and range requests. */
const release =
  (requests: string[], breakAfter: (request: number) => number): RequestListener =>
  (request, response) => {
    if (request.url === '/file') return void response.writeHead(302, { location: '/store' }).end()
    const range = request.headers.range
    requests.push(range ?? 'all')
    const from = Number(/^bytes=(\d+)-$/.exec(range ?? '')?.[1] ?? 0)
    const rest = content.subarray(from)
    response.writeHead(range ? 206 : 200, { 'content-length': rest.length })
    const until = breakAfter(requests.length)
    if (until >= rest.length) return void response.end(rest)
    response.write(rest.subarray(0, until))
    // Some of it must have reached the disk, or there is nothing to resume.
    const breaking = setInterval(() => {
      if (!until || statSync(`${file()}.part`, { throwIfNoEntry: false })?.size) {
        clearInterval(breaking)
        response.destroy()
      }
    }, 5)
  }

test('an interrupted download is resumed', async () => {
  recordPauses()
  const requests: string[] = []
  const url = await serve(
    release(requests, (request) => (request === 1 ? 100_000 : Number.POSITIVE_INFINITY)),
  )
  await download({ url, file: file(), sha256, log })
  expect(readFileSync(file()).equals(content)).toBe(true)
  expect(requests).toEqual(['all', expect.stringMatching(/^bytes=[1-9]\d+-$/)])
  expect(logged.join('\n')).toContain('closed in the middle of the response; retrying')
  expect(existsSync(`${file()}.part`)).toBe(false)
})

test('a part that an earlier run has left is continued', async () => {
  const requests: string[] = []
  const url = await serve(release(requests, () => Number.POSITIVE_INFINITY))
  writeFileSync(`${file()}.part`, content.subarray(0, 200_000))
  await download({ url, file: file(), sha256, log })
  expect(requests).toEqual(['bytes=200000-'])
})

test('a server without range support sends the whole file again', async () => {
  const url = await serve((_, response) => response.end(content))
  writeFileSync(`${file()}.part`, 'something else')
  await download({ url, file: file(), sha256, log })
  expect(readFileSync(file()).equals(content)).toBe(true)
})

test('with a wrong checksum nothing is kept', async () => {
  const url = await serve((_, response) => response.end('something else'))
  await expect(download({ url, file: file(), sha256, log })).rejects.toThrow(`expected ${sha256}`)
  expect([existsSync(file()), existsSync(`${file()}.part`)]).toEqual([false, false])
})

test('a second process waits for the lock; the lock of a killed process is released', async () => {
  skipWaits()
  const lock = join(directory, 'lock')
  writeFileSync(lock, '999999999-1')
  const order: string[] = []
  const first = withLock(lock, log, async () => {
    order.push('first begins')
    await new Promise((resolve) => setTimeout(resolve, 50))
    order.push('first ends')
  })
  await withLock(
    lock,
    () => order.push('second waits'),
    async () => order.push('second'),
  )
  await first
  expect(order).toEqual(['first begins', 'second waits', 'first ends', 'second'])
  expect([logged, existsSync(lock)]).toEqual([[], false])
})

test('the login and the folders of a URL are not logged', async () => {
  const origin = await serve((_, response) => response.end(content))
  const url = origin.replace('//', '//ci:hunter2@').replace(/file$/, 'token/file')
  await download({ url, file: file(), sha256, log })
  expect(logged).toEqual([`downloading ${origin.replace(/file$/, '…/file')} (1 MB)`])
})
