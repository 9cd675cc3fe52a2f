import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from '@jest/globals'
import { type GithubApi, startGithubApi } from '../github-api/github-api.ts'
import { pullRequest } from './pull-request.ts'
import { type Real, startReal } from './real.ts'
import { writeWorkflow } from './repositories.ts'

let api: GithubApi
let real: Real

beforeAll(async () => {
  api = await startGithubApi({ tokens: { 'token-that-writes': 'write' } })
  real = startReal()
  // The default size is tested by e2e/local.test.ts.
  const copy = readFileSync(join(real.caller, '.github/workflows/pr-status-check.yml'), 'utf8')
  const small = copy.replace(
    /cluster-local\.yml@v1\n +with:\n/,
    "$&      config: '{ servers: 1, agents: 0 }'\n",
  )
  writeWorkflow(real.caller, 'pr-status-check', small)
})
afterAll(async () => {
  real.close()
  await api.close()
})

test('the pull request of a fork creates, verifies and deletes a cluster without AWS, and reports a status', async () => {
  const { exitCode, jobs, log, summary } = await real.run({
    workflow: 'pr-status-check',
    event: 'pull_request',
    token: 'token-that-writes',
    payload: pullRequest({ repository: 'stranger/caller' }),
    env: { GITHUB_API_URL: api.url },
  })
  expect({ exitCode, jobs, log: exitCode ? log : '' }).toEqual({
    exitCode: 0,
    jobs: {
      'pr-status-check/pending': 'success',
      'local/cluster-local/local': 'success',
      'pr-status-check/ha': 'success',
    },
    log: '',
  })
  expect(api.statuses.map(({ state, description }) => [state, description])).toEqual([
    ['pending', 'Creating and verifying a cluster'],
    ['success', 'simulated cluster, verdict pass'],
  ])
  expect(summary).toContain('pr-42-server-1')
  expect(summary).not.toContain('pr-42-server-2')
  expect(log).not.toMatch(/K10[0-9a-f]{64}/)
})
