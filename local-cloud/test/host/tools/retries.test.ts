import { createHash } from 'node:crypto'
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test } from '@jest/globals'
import { always, flakyServer, OUTAGE } from '../../../../test/flaky-server.ts'
import { recordPauses } from '../../../../test/record-pauses.ts'
import { download, downloadText, remoteSize } from '../../../src/host/tools/download.ts'

const CONTENT = '0123456789'
const sha256 = createHash('sha256').update(CONTENT).digest('hex')
const whole = (_, response) => response.writeHead(200, { 'content-length': CONTENT.length }).end(CONTENT)
const log = () => {}

let directory = ''
let pauses: number[] = []
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'retries-'))
  pauses = recordPauses()
})
afterEach(() => {
  rmSync(directory, { recursive: true })
})

const part = () => join(directory, 'file.part')

async function downloadFile(url: string) {
  const file = join(directory, 'file')
  await download({ url, file, sha256, log })
  return readFileSync(file, 'utf8')
}

const REQUESTS = [
  ['a file', downloadFile, CONTENT],
  ['a checksum list', (url: string) => downloadText(url, log), CONTENT],
  ['a size', (url: string) => remoteSize(url, log), CONTENT.length],
] as const

test.each(REQUESTS)('the request for %s outlasts an outage', async (name, request, expected) => {
  // The answer to HEAD has no body that could break off.
  const faults = OUTAGE.filter((fault) => name !== 'a size' || fault !== 'partial')
  expect(await request((await flakyServer(faults, whole)).url)).toBe(expected)
})

test.each(REQUESTS)('the last error for %s names the URL and the status', async (_, request) => {
  const { url } = await flakyServer(always([503, '20']))
  await expect(request(url)).rejects.toMatchObject({
    name: 'UserError',
    message: expect.stringContaining(`${url}/: the server returned 503 (6 attempts)`),
  })
  expect(pauses).toEqual([20, 20, 20, 20, 20])
})

test('a download is not given up while it makes progress', async () => {
  const { url } = await flakyServer([], ({ headers, socket }) => {
    const from = Number(/\d+/.exec(headers.range ?? '')?.[0] ?? 0)
    socket.write(`HTTP/1.1 206 Partial\r\nContent-Length: ${CONTENT.length - from}\r\n\r\n${CONTENT[from]}`)
    // What has not reached the disk is not resumed.
    const poll = setInterval(() => {
      if (existsSync(part()) && readFileSync(part()).length > from) socket.end()
    }, 5)
    socket.on('close', () => clearInterval(poll))
  })
  expect(await downloadFile(url)).toBe(CONTENT)
})
