import { expect, test } from '@jest/globals'
import { decide, policySchema } from '../../../local-cloud/src/simulated-aws/world/policy.ts'
import { trustPolicy } from '../../../src/decisions/permissions/trust-policy.ts'
import { callers, callInputsOf, jobs, workflowOf } from '../../workflows/workflow-files.ts'

const names = {
  account: '123456789012',
  owner: 'acme',
  ownerId: '42',
  repository: 'shop',
  repositoryId: '4711',
  branch: 'main',
}
const policy = trustPolicy(names)
// A trust policy has no resource, since it belongs to its role.
const document = policySchema.parse(
  JSON.stringify({ Statement: policy.Statement.map((one) => ({ ...one, Resource: '*' })) }),
)

function answerTo(sub: string, aud = 'sts.amazonaws.com') {
  const keys = {
    'token.actions.githubusercontent.com:sub': [sub],
    'token.actions.githubusercontent.com:aud': [aud],
  }
  return decide([document], { action: 'sts:AssumeRoleWithWebIdentity', resource: 'role', keys })
}

test.each([
  ['repo:acme/shop:ref:refs/heads/main', 'sts.amazonaws.com', 'allowed'],
  ['repo:acme@42/shop@4711:ref:refs/heads/main', 'sts.amazonaws.com', 'allowed'],
  ['repo:acme@43/shop@4711:ref:refs/heads/main', 'sts.amazonaws.com', 'not allowed'],
  ['repo:acme@42/shop@4712:ref:refs/heads/main', 'sts.amazonaws.com', 'not allowed'],
  ['repo:acme/shop:pull_request', 'sts.amazonaws.com', 'not allowed'],
  ['repo:acme/shop:ref:refs/heads/main-2', 'sts.amazonaws.com', 'not allowed'],
  ['repo:acme/shop:ref:refs/tags/main', 'sts.amazonaws.com', 'not allowed'],
  ['repo:acme/shop:environment:main', 'sts.amazonaws.com', 'not allowed'],
  ['repo:acme/shop-fork:ref:refs/heads/main', 'sts.amazonaws.com', 'not allowed'],
  ['repo:acme/shop:ref:refs/heads/main', 'https://github.com/acme', 'not allowed'],
])('%s for %s: %s', (sub, aud, answer) => {
  expect(answerTo(sub, aud)).toBe(answer)
})

const eventsOf = (on: unknown): string[] =>
  typeof on === 'string' ? [on] : Array.isArray(on) ? on : Object.keys(on as object)

/** The end of the subject of a job without an environment, after the repository, if it isn't a run on main. */
const ELSEWHERE: Readonly<Record<string, string>> = {
  pull_request: 'pull_request',
  merge_group: 'ref:refs/heads/gh-readonly-queue/main/pr-42-6dcb09b',
}

const presented = callers.flatMap((file) =>
  eventsOf(workflowOf(file).on).map((event): [string, string] => [file, event]),
)

test('covers every trigger of the workflows to copy', () => {
  expect(presented).toEqual([
    ['workflows/cluster-in-git.yml', 'pull_request'],
    ['workflows/cluster-in-git.yml', 'push'],
    ['workflows/cluster-in-git.yml', 'schedule'],
    ['workflows/cluster-in-git.yml', 'workflow_dispatch'],
    ['workflows/create-datacenter-cluster.yml', 'workflow_dispatch'],
    ['workflows/create-edge-cluster.yml', 'workflow_dispatch'],
    ['workflows/create-ephemeral-cluster.yml', 'workflow_dispatch'],
    ['workflows/deploy-application.yml', 'workflow_dispatch'],
    ['workflows/nightly-restore.yml', 'schedule'],
    ['workflows/nightly-restore.yml', 'workflow_dispatch'],
    ['workflows/pr-status-check.yml', 'pull_request'],
    ['workflows/pr-status-check.yml', 'merge_group'],
    ['workflows/recover-cluster.yml', 'workflow_dispatch'],
    ['workflows/saved-cluster.yml', 'schedule'],
    ['workflows/saved-cluster.yml', 'workflow_dispatch'],
    ['workflows/saved-cluster.yml', 'pull_request'],
    ['workflows/scale-cluster.yml', 'workflow_dispatch'],
    ['workflows/scheduled-teardown.yml', 'schedule'],
    ['workflows/scheduled-teardown.yml', 'workflow_dispatch'],
    ['workflows/test-failover.yml', 'pull_request'],
    ['workflows/test-hardened.yml', 'pull_request'],
    ['workflows/test-pull-request.yml', 'pull_request'],
    ['workflows/upgrade-cluster.yml', 'workflow_dispatch'],
  ])
})

// The README describes how to allow pull requests, and the consequences. A merge queue uses the local cloud.
test.each(presented)('%s on %s may assume the role if it runs on main', (_, event) => {
  const answer = event in ELSEWHERE ? 'not allowed' : 'allowed'
  const end = ELSEWHERE[event] ?? 'ref:refs/heads/main'
  expect(answerTo(`repo:acme/shop:${end}`)).toBe(answer)
  expect(answerTo(`repo:acme@42/shop@4711:${end}`)).toBe(answer)
})

// It would replace the branch in the subject.
test.each(jobs)('%s has no environment unless its caller names one', (file, job) => {
  // The plan of a pull request has a role of its own, which trusts only that environment.
  if (job['environment'] === undefined || JSON.stringify(job).includes('vars.RKE2_PLAN_ROLE')) return
  expect(job['environment']).toMatch(/^\$\{\{ inputs\.environment \}\}$/)
  expect(callInputsOf(file.split(' ')[0] ?? '')['environment']?.default).toBe('')
})
