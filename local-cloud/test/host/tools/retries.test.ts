import { createHash } from 'node:crypto'
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test } from '@jest/globals'
import { always, flakyServer, OUTAGE } from '../../../../test/flaky-server.ts'
import { recordPauses } from '../../../../test/record-pauses.ts'
import { download, downloadText, remoteSize } from '../../../src/host/tools/download.ts'
import { fetchNpmPackage } from '../../../src/host/tools/fetch-npm-package.ts'
import { fetchModules } from '../../../src/host/tools/go.ts'

const CONTENT = '0123456789'
const sha256 = createHash('sha256').update(CONTENT).digest('hex')
const whole = (_, response) => response.writeHead(200, { 'content-length': CONTENT.length }).end(CONTENT)
const log = () => {}
const { PATH } = process.env

let directory = ''
let pauses: number[] = []
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'retries-'))
  pauses = recordPauses()
})
afterEach(() => {
  process.env['PATH'] = PATH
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
    message: expect.stringContaining(`${url}: the server returned 503 (6 attempts)`),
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

/** Installs a program that fails `count` times, as `failure` says. @returns its path */
function failing(name: string, count: number, failure: string): string {
  const file = join(directory, name)
  const body = `echo >>"$0.calls"; [ "$(wc -l <"$0.calls")" -gt ${count} ] && exit; ${failure}; exit 1`
  writeFileSync(file, `#!/bin/sh\n${body}\n`, { mode: 0o755 })
  return file
}

const GO = 'echo "go: downloading a v1\nreading https://proxy.example/a.zip: 503 Service Unavailable" >&2'

test('Go is retried, and its last error is kept', async () => {
  await expect(fetchModules(failing('go', 2, GO), ['list'], directory, log)).resolves.toBe('')
  await expect(fetchModules(failing('go', 99, GO), ['list'], directory, log)).rejects.toThrow(
    "Go can't download modules: reading https://proxy.example/a.zip: 503 Service Unavailable (6 attempts)",
  )
})

test.each([
  ['E503', 6],
  ['ECONNRESET', 6],
  ['E404', 1],
])('npm’s %s ends after %i attempts, with its message', (code, count) => {
  const npm = failing(
    'npm',
    99,
    `echo '{"error":{"code":"${code}","summary":"GET https://registry.example/a"}}'`,
  )
  failing('sleep', 0, ':')
  process.env['PATH'] = `${directory}:${PATH}`
  expect(() => fetchNpmPackage('a@1', directory, log)).toThrow('a@1: GET https://registry.example/a')
  expect(readFileSync(`${npm}.calls`)).toHaveLength(count)
})
