import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { connect } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pipeline } from 'node:stream'
import { afterAll, afterEach, expect, test } from '@jest/globals'
import { flakyServer, OUTAGE } from '../flaky-server.ts'
import { runAction } from '../run-action.ts'
import { pullRequest } from '../workflows/pull-request.ts'
import { type GithubApi, startGithubApi } from './github-api.ts'

const file = join(import.meta.dirname, '../../dist/report-status/index.js')
const directory = mkdtempSync(join(tmpdir(), 'rke2-action-status-'))
const event = join(directory, 'event.json')
const NO_PAUSES = `const real = setTimeout
globalThis.setTimeout = (work, ms, ...rest) => real(work, ms % 1000 ? ms : 0, ...rest)`
const SHA = '6dcb09b5b57875f334f61aebed695e2e4193db5e'
let api: GithubApi | undefined

afterEach(() => api?.close())
afterAll(() => rmSync(directory, { recursive: true, force: true }))

/** Runs the committed action for a pull request from the repository `from`. */
async function report({ from = 'octo/caller', actor = 'octo', url, env, ...inputs }, badGateways = 0) {
  api = await startGithubApi({
    tokens: { 'token-that-writes': 'write', 'token-that-reads': 'read' },
    badGateways,
  })
  writeFileSync(event, JSON.stringify(pullRequest({ repository: from })))
  const lines = []
  const { exitCode, outputs } = await runAction({
    file,
    directory,
    inputs: { sha: SHA, token: 'token-that-writes', ...inputs },
    env: {
      GITHUB_API_URL: url ?? api.url,
      GITHUB_REPOSITORY: 'octo/caller',
      ...env,
      GITHUB_RUN_ID: '1',
      GITHUB_ACTOR: actor,
      GITHUB_EVENT_PATH: event,
      NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent(NO_PAUSES)}`,
    },
    onLine: (line) => lines.push(line),
  })
  const log = lines.join('\n')
  expect(log).not.toContain('token-that')
  return { code: exitCode, log, output: `reported=${outputs['reported']}`, statuses: api.statuses }
}

test('sends a status that matches GitHub’s description', async () => {
  const { code, output, statuses } = await report({
    state: 'pending',
    description: 'A "cluster" is \\ being\nmade',
  })
  expect({ code, output }).toEqual({ code: 0, output: 'reported=true' })
  expect(statuses).toEqual([
    {
      repository: 'octo/caller',
      sha: SHA,
      state: 'pending',
      context: 'rke2-action/ha',
      description: 'A "cluster" is \\ being made',
      target_url: 'https://github.com/octo/caller/actions/runs/1',
    },
  ])
})

test.each([
  ['success', 'success'],
  ['failure', 'failure'],
  ['error', 'error'],
  ['cancelled', 'error'],
  ['skipped', 'error'],
  ['timed_out', 'error'],
  ['pass', 'success'],
  ['fail', 'failure'],
])('%s is reported as %s', async (given, state) => {
  const { statuses } = await report({ state: given })
  expect(statuses.map((status) => status.state)).toEqual([state])
})

test.each([
  ['', 'the run ended without a result'],
  ['green', 'unknown state "green"'],
  ['constructor', 'unknown state "constructor"'],
])('the state "%s" ends the status with an error', async (state, description) => {
  const { code, log, statuses } = await report({ state })
  expect(statuses).toMatchObject([{ state: 'error', description }])
  expect(log).toContain(`::warning::state: ${description}`)
  expect(code).toBe(0)
})

test('a long description is cut by characters, not by bytes, and loses what GitHub refuses', async () => {
  const { statuses } = await report({ state: 'success', description: `🚀${'ü'.repeat(200)}` })
  expect(statuses.map((status) => status.description)).toEqual([`?${'ü'.repeat(138)}…`])
})

test.each([{ from: 'stranger/caller' }, { actor: 'dependabot[bot]' }])(
  'the read-only token of %j is explained, and does not fail the step',
  async (author) => {
    const settings = { state: 'success', token: 'token-that-reads', ...author }
    const { code, log, output, statuses } = await report(settings)
    expect({ code, output, statuses }).toEqual({ code: 0, output: 'reported=false', statuses: [] })
    expect(log).toMatch(/^::notice::rke2-action\/ha is success, but .* fork, .* require the check of the job/)
  },
)

test.each([
  ['an empty sha', { state: 'success', sha: '' }, /sha: must not be empty/],
  [
    'a token that GitHub does not know',
    { state: 'success', token: 'expired-token' },
    /HTTP 401.*Bad credentials/,
  ],
  [
    'a job without the right, in a run of one’s own,',
    { state: 'success', token: 'token-that-reads' },
    /HTTP 403.*not accessible.*statuses: write/,
  ],
  [
    'nobody at the address',
    { state: 'success', url: 'http://127.0.0.1:2' },
    /no answer from \S+\/statuses\/.*ECONNREFUSED/,
  ],
])('%s fails the step', async (_, settings, message) => {
  const { code, log } = await report(settings)
  expect(code).toBe(1)
  expect(log).toMatch(message)
})

test('a temporary error of GitHub is retried', async () => {
  const { code, statuses } = await report({ state: 'success' }, 1)
  expect({ code, states: statuses.map((status) => status.state) }).toEqual({ code: 0, states: ['success'] })
})

test('the status goes through the runner’s proxy', async () => {
  const proxy = createServer().on('connect', (_, client) => {
    client.write('HTTP/1.1 200 OK\r\n\r\n')
    pipeline(client, connect(Number(new URL(api.url).port), '127.0.0.1'), client, () => {})
  })
  await once(proxy.listen(0, '127.0.0.1'), 'listening')
  const env = { http_proxy: `http://127.0.0.1:${proxy.address().port}` }
  const { statuses } = await report({ state: 'success', url: 'http://github.invalid', env }).finally(() =>
    proxy.close(),
  )
  expect(statuses).toMatchObject([{ state: 'success' }])
})

test('a rate limit, a reset and a partial answer are retried', async () => {
  const { url } = await flakyServer([...OUTAGE, [403, '3600']], (_, response) =>
    response.writeHead(201).end(),
  )
  const { code, log } = await report({ state: 'success', url })
  expect([code, log.match(/(?<=retrying in )\d+/g)]).toEqual([0, ['1', '2', '4', '8', '60']])
})

test.each([
  ['a state that GitHub does not know', { state: 'green' }],
  ['no state', { context: 'rke2-action/ha' }],
  ['a description that is too long', { state: 'success', description: 'x'.repeat(141) }],
])('the simulated API rejects %s, like GitHub', async (_, body) => {
  api = await startGithubApi({ tokens: { 'token-that-writes': 'write' } })
  const answer = await fetch(`${api.url}/repos/octo/caller/statuses/${SHA}`, {
    method: 'POST',
    headers: { authorization: 'Bearer token-that-writes' },
    body: JSON.stringify(body),
  })
  expect({ status: answer.status, statuses: api.statuses }).toEqual({ status: 422, statuses: [] })
})
