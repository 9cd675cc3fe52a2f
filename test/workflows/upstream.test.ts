import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from '@jest/globals'
import { parse, stringify } from 'yaml'
import { type GithubApi, startGithubApi } from '../github-api/github-api.ts'
import { runWorkflow } from './act.ts'
import { makeCaller, root, writeWorkflow } from './repositories.ts'
import { type Job, REUSABLE, textOf } from './workflow-files.ts'

// The first run on a new machine downloads act and Node.

const repository = mkdtempSync(join(tmpdir(), 'rke2-action-upstream-'))
let api: GithubApi

/**
 * In place of a real cluster, which takes 20 minutes. A plain job, as act 0.2.89 runs no further job after a failed call of a workflow,
 * whatever its condition.
 */
const clusterOf = ({ with: { rke2 } }: Job) => ({
  'runs-on': 'ubuntu-24.04',
  steps: [{ run: `[ "$BROKEN" != ${rke2} ]` }],
})

/** act would download that action. */
const withoutSetupNode = (job: Job) => ({
  ...job,
  steps: job.steps.filter(({ uses }) => !uses?.startsWith('actions/setup-node@')),
})

beforeAll(async () => {
  api = await startGithubApi({ tokens: { 'token-that-writes': 'write' } })
  makeCaller(repository)
  const workflow = parse(textOf(`${REUSABLE}/upstream.yml`))
  const jobs = Object.entries<Job>(workflow.jobs).map(([id, job]) => [
    id,
    job.uses ? clusterOf(job) : withoutSetupNode(job),
  ])
  writeWorkflow(repository, 'upstream', stringify({ ...workflow, jobs: Object.fromEntries(jobs) }))
  mkdirSync(join(repository, 'bin'))
  cpSync(join(root, 'bin/upstream-issue.mjs'), join(repository, 'bin/upstream-issue.mjs'))
})
afterAll(async () => {
  await api.close()
  rmSync(repository, { recursive: true, force: true })
})

/** A week in which the comparison says `report` and ends with `code`. */
async function week({ report, code, broken = '' }: { report: string; code: number; broken?: string }) {
  writeFileSync(join(repository, 'answer.txt'), `${report}\n`)
  // The sources have no differences, and `stable` has not moved.
  writeFileSync(join(repository, 'upstream.sh'), `case $1 in --*) exit ;; esac; cat answer.txt; exit ${code}`)
  const scripts = { upstream: 'sh upstream.sh' }
  writeFileSync(join(repository, 'package.json'), JSON.stringify({ scripts }))
  api.changes.length = 0
  const { jobs, summary } = await runWorkflow({
    repository,
    workflow: 'upstream',
    event: 'workflow_dispatch',
    token: 'token-that-writes',
    repositories: {},
    env: { GITHUB_API_URL: api.url, BROKEN: broken, npm_config_update_notifier: 'false' },
  })
  return { changes: [...api.changes], jobs, summary }
}

test('one issue is opened, stays while nothing is known, and is closed when nothing is left to do', async () => {
  const differs = await week({ report: '- charts, new: `rke2-brand`', code: 1, broken: 'latest' })
  expect(differs).toMatchObject({ changes: ['POST issues'], summary: expect.stringContaining('rke2-brand') })
  expect(api.issues[0]?.body).toMatch(
    /RKE2 `latest`: no real cluster passed.*\n\n- charts, new: `rke2-brand`\n\n\[Run\]\(https:.*\/actions\/runs\/1\)\n$/,
  )
  const unreadable = await week({ report: '', code: 2 })
  expect(unreadable).toMatchObject({ changes: [], jobs: { 'upstream/compare': 'failure' } })
  expect(await week({ report: 'Nothing new.', code: 0 })).toMatchObject({ changes: ['PATCH issues/1'] })
  expect(api.issues).toMatchObject([{ number: 1, state: 'closed' }])
})
