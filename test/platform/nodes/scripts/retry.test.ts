import { execFile } from 'node:child_process'
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import type { RequestListener } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test } from '@jest/globals'
import { findCause } from '../../../../src/decisions/failures/causes.ts'
import install from '../../../../src/platform/nodes/lib/install.sh'
import { linkPython, linkShell } from '../../../../src/platform/nodes/lib/link.ts'
import ownPackages from '../../../../src/platform/nodes/lib/own-packages.sh'
import parameterStore from '../../../../src/platform/nodes/scripts/shared/parameter-store.py'
import signRequest from '../../../../src/platform/nodes/scripts/shared/sign-request.py'
import ssmEndpoint from '../../../../src/platform/nodes/scripts/shared/ssm-endpoint.py'
import { always, flakyServer, OUTAGE } from '../../../flaky-server.ts'

// The real curl and Python, against a server of this test. They write only to a temporary directory.

let directory = ''
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'retry-'))
})
afterEach(() => rmSync(directory, { recursive: true }))

const read = (name: string) =>
  existsSync(join(directory, name)) ? readFileSync(join(directory, name), 'utf8') : ''
const pauses = () => read('pauses').split('\n').filter(Boolean).map(Number)

const run = (program: string, code: string, env: Record<string, string> = {}) =>
  new Promise<{ failed: boolean; output: string }>((resolve) => {
    const options = { cwd: directory, env: { PATH: '/usr/bin:/bin', ...env } }
    execFile(program, ['-c', code], options, (error, stdout, stderr) =>
      resolve({ failed: Boolean(error), output: stdout + stderr }),
    )
  })

const SHELL = 'set -euo pipefail; fail() { echo "$*"; exit 1; }; sleep() { echo "$1" >>pauses; }'
const fetch = (url: string) => run('bash', `${SHELL}\n${linkShell(install)}\nfetch ${url}/rke2 file`)
const whole: RequestListener = (_, response) => response.end('0123456789')

test('a download outlasts server errors, a rate limit, a reset and a partial transfer', async () => {
  const { url } = await flakyServer(OUTAGE, whole)
  expect(await fetch(url)).toMatchObject({ failed: false })
  expect([read('file'), pauses()]).toEqual(['0123456789', [1, 2, 4, 8]])
})

test.each([
  ['is resumed', 206, '456789', [undefined, 'bytes=4-']],
  ['begins again if the server can’t resume', 200, '0123456789', [undefined, 'bytes=4-', undefined]],
])('a download that breaks off %s', async (_, status, rest, expected) => {
  const ranges: (string | undefined)[] = []
  const { url } = await flakyServer([], ({ headers, socket }, response) => {
    if (ranges.push(headers.range) === 1) socket.end('HTTP/1.1 200 OK\r\nContent-Length: 10\r\n\r\n0123')
    else response.writeHead(status, status === 206 ? { 'content-range': 'bytes 4-9/10' } : {}).end(rest)
  })
  await fetch(url)
  expect([read('file'), ranges]).toEqual(['0123456789', expected])
})

test('Retry-After is respected, for at most a minute', async () => {
  await fetch(
    (
      await flakyServer(
        [
          [429, '9'],
          [503, '86400'],
        ],
        whole,
      )
    ).url,
  )
  expect(pauses()).toEqual([9, 60])
})

test.each([
  [503, 6, /is unavailable/],
  [404, 1, /can’t download RKE2/],
])('a lasting %i ends after %i requests, with the URL and the cause', async (status, count, cause) => {
  const { url, requests } = await flakyServer(always(status))
  const { failed, output } = await fetch(url)
  expect([failed, requests.length]).toEqual([true, count])
  expect(output).toContain(
    `cannot download ${url}/rke2: curl: (22) The requested URL returned error: ${status}`,
  )
  expect(findCause(output)?.cause).toMatch(cause)
})

test.each([
  ['', false, [1, 2]],
  ['ATTEMPTS=1', true, []],
])('dnf is retried, unless it is only tried: %s', async (prefix, failed, expected) => {
  const fakes =
    'command() { [ "$2" = dnf ]; }; rpm() { :; }; dnf() { echo >>calls; [ "$(wc -l <calls)" -gt 2 ]; }'
  expect(
    await run('bash', `${SHELL}\n${fakes}\n${linkShell(ownPackages)}\n${prefix} add_packages . nginx`),
  ).toMatchObject({ failed })
  expect(pauses()).toEqual(expected)
})

const NO_SLEEP = 'import time\ntime.sleep = lambda seconds: None'

test('a download from S3 outlasts an outage', async () => {
  const { url } = await flakyServer(OUTAGE, whole)
  const program = `from lib import presigned\n${NO_SLEEP}\nprint(presigned.download('${url}/a?b', lambda response: response.read()))`
  expect(await run('python3', linkPython(program))).toEqual({ failed: false, output: "b'0123456789'\n" })
})

function getParameter(url: string) {
  const credentials = '[default]\\naws_access_key_id=a\\naws_secret_access_key=b\\naws_session_token=c'
  const before = `${NO_SLEEP}\nsys.argv = ['', 'get', '/a']\nwith open('credentials', 'w') as file: file.write('${credentials}')`
  return run('python3', [ssmEndpoint, signRequest, before, parameterStore].join('\n'), {
    AWS_ENDPOINT_URL_SSM: url,
    AWS_SSM_INSTANCE_ID: 'mi-0aaaaaaaaaaaaaaaa',
    AWS_SSM_REGION_NAME: 'eu-west-1',
    AWS_SHARED_CREDENTIALS_FILE: 'credentials',
  })
}

test('a request to Parameter Store outlasts an outage, whose errors may be a proxy’s HTML', async () => {
  const { url } = await flakyServer(OUTAGE, (_, response) => response.end('{"Parameter":{"Value":"found"}}'))
  expect(await getParameter(url)).toEqual({ failed: false, output: 'found' })
})

test('the last error of Parameter Store names the URL', async () => {
  const { url } = await flakyServer(always(503))
  expect((await getParameter(url)).output).toMatch(new RegExp(`^GetParameter /a: 503 .*${url}`))
})
