import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { afterEach, expect, test } from '@jest/globals'
import { MIRROR_NAME } from '../../local-cloud/src/machines/mirror.ts'
import { resolveVersion } from '../../src/context/resolve-version.ts'
import { DEFAULT_MINOR } from '../../src/decisions/rke2/default-minor.ts'
import { plainHttpWarning, RELEASES } from '../../src/decisions/values/version.ts'
import { createLog, formatEntry } from '../../src/runtime/log.ts'
import { always, flakyServer, OUTAGE } from '../flaky-server.ts'
import { recordPauses } from '../record-pauses.ts'
import { saveEnv } from '../save-env.mjs'

const closing: (() => void)[] = []
afterEach(() => {
  for (const close of closing.splice(0)) close()
})

/** A server with these answers by `METHOD path`, and 404 for everything else. */
async function serve(answers: Record<string, [status: number, location?: string]>): Promise<string> {
  const server = createServer(({ method, url }, response) => {
    const [status, location] = answers[`${method} ${url}`] ?? [404]
    response.writeHead(status, location ? { location } : {}).end()
  })
  await new Promise<void>((done) => server.listen(0, '127.0.0.1', done))
  closing.push(() => server.close())
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`
}

/** The version, or the error, and the log. */
async function resolve(options: { rke2Version?: string; artifactUrl: string; channelUrl?: string }) {
  const lines: string[] = []
  const log = createLog({ write: (entry) => lines.push(formatEntry(entry)), mask: () => {} }, () => 0)
  const answer = await resolveVersion({ channelUrl: 'http://127.0.0.1:9', ...options }, log).catch(
    (error: unknown) => error,
  )
  return { answer, lines }
}

const errorWith = (code: string, message: RegExp, hint = /./) => ({
  code,
  message: expect.stringMatching(message),
  hint: expect.stringMatching(hint),
})

const EXACT = 'v1.35.4+rke2r1'
const fileOf = (architecture: string) => `HEAD /rke2/v1.35.4%2Brke2r1/sha256sum-${architecture}.txt`

test.each(['amd64', 'arm64'])('a mirror that holds the version for %s is taken', async (architecture) => {
  const mirror = await serve({ [fileOf(architecture)]: [200] })
  expect(await resolve({ rke2Version: EXACT, artifactUrl: `${mirror}/rke2` })).toEqual({
    answer: EXACT,
    lines: [],
  })
})

test('without a version, the default minor is resolved, wherever stable is', async () => {
  const patch = `${DEFAULT_MINOR}.9+rke2r1`
  const channelUrl = await serve({
    'GET /stable': [302, '/tag/v1.99.0+rke2r1'],
    [`GET /${DEFAULT_MINOR}`]: [302, `/tag/${patch}`],
  })
  expect((await resolve({ channelUrl, artifactUrl: RELEASES })).answer).toBe(patch)
})

test('a local cloud’s other minor serves as the default, but not as a minor that was named', async () => {
  const channelUrl = await serve({ [`GET /${DEFAULT_MINOR}`]: [302, `/tag/${EXACT}`] })
  const sources = { channelUrl, artifactUrl: RELEASES }
  expect((await resolve(sources)).answer).toBe(EXACT)
  expect((await resolve({ ...sources, rke2Version: DEFAULT_MINOR })).answer).toMatchObject(
    errorWith('channel-missing', /has only v1\.35\.4/),
  )
})

test('a version that the mirror doesn’t have is rejected before anything is created', async () => {
  const mirror = await serve({})
  const { answer } = await resolve({ rke2Version: EXACT, artifactUrl: `${mirror}/rke2` })
  expect(answer).toMatchObject(
    errorWith('version-not-in-mirror', /v1\.35\.4\+rke2r1 .* http:[\w/.:]+\d \(404\)/, /exact/),
  )
})

test('a channel whose current version the mirror lacks is rejected', async () => {
  const to = 'https://github.com/rancher/rke2/releases/tag/v1.35.4%2Brke2r1'
  const mirror = await serve({ 'GET /channels/stable': [302, to] })
  const channelUrl = `${mirror}/channels`
  const { answer } = await resolve({ rke2Version: 'stable', artifactUrl: `${mirror}/rke2`, channelUrl })
  expect(answer).toMatchObject(errorWith('version-not-in-mirror', /v1\.35\.4\+rke2r1 \(the current stable\)/))
})

test('a mirror that does not exist is a warning', async () => {
  const { answer, lines } = await resolve({ rke2Version: EXACT, artifactUrl: 'http://127.0.0.1:9/rke2' })
  expect(answer).toBe(EXACT)
  expect(lines).toEqual([
    expect.stringMatching(/artifact-url: http:\/\/127\.0\.0\.1:9 can’t be reached .*ECONNREFUSED/),
  ])
})

test('a mirror that does not answer this machine is taken: it may be for the nodes only', async () => {
  const silent = createServer(({ socket }) => socket.destroy())
  await new Promise<void>((done) => silent.listen(0, '127.0.0.1', done))
  closing.push(() => silent.close())
  const artifactUrl = `http://127.0.0.1:${(silent.address() as AddressInfo).port}/rke2`
  expect(await resolve({ rke2Version: EXACT, artifactUrl })).toEqual({ answer: EXACT, lines: [] })
})

test('plain HTTP is a warning, except on this machine', async () => {
  closing.push(saveEnv())
  // Through a proxy of this test, which refuses.
  Object.assign(process.env, {
    http_proxy: await serve({}),
    no_proxy: '',
    NO_PROXY: '',
  })
  const { lines } = await resolve({ rke2Version: EXACT, artifactUrl: 'http://mirror.internal/rke2' })
  expect(lines).toEqual([expect.stringContaining('mirror.internal is used without TLS')])
  expect([`http://${MIRROR_NAME}/rke2`, 'https://mirror.internal'].map(plainHttpWarning)).toEqual([
    undefined,
    undefined,
  ])
})

test('a mirror that denies access to this runner is no error', async () => {
  const mirror = await serve({ [fileOf('amd64')]: [403], [fileOf('arm64')]: [403] })
  expect(await resolve({ rke2Version: EXACT, artifactUrl: `${mirror}/rke2` })).toMatchObject({
    answer: EXACT,
  })
})

test('a channel is resolved after an outage of its server', async () => {
  recordPauses()
  const location = 'https://github.com/rancher/rke2/releases/tag/v1.35.4%2Brke2r1'
  const { url } = await flakyServer(OUTAGE, (_, response) => response.writeHead(302, { location }).end())
  expect((await resolve({ rke2Version: 'stable', artifactUrl: url, channelUrl: url })).answer).toBe(EXACT)
})

test.each([
  [503, errorWith('version-lookup-failed', /http:\S+\/stable: .*503 \(6 attempts\)$/, /Set an exact/)],
  [403, errorWith('version-lookup-failed', /http:\S+\/stable: .*403$/, /Set an exact/)],
  [200, errorWith('channel-invalid', /stable .*200/, /Set an exact/)],
  [404, errorWith('channel-invalid', /returned 404/, /^Set an exact version/)],
])('the status %i for stable is the server’s fault', async (status, expected) => {
  recordPauses()
  const { url } = await flakyServer(always(status))
  expect((await resolve({ rke2Version: 'stable', artifactUrl: url, channelUrl: url })).answer).toMatchObject(
    expected,
  )
})

test('a 404 is retried for a channel that always exists, and not for another', async () => {
  recordPauses()
  const url = await serve({})
  const of = (rke2Version) => resolve({ rke2Version, artifactUrl: url, channelUrl: url })
  expect((await of('stable')).lines).toHaveLength(2)
  expect(await of('v1.99')).toMatchObject({ answer: { code: 'channel-missing' }, lines: [] })
})
