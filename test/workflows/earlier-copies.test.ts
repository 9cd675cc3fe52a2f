import { afterAll, beforeAll, expect, test } from '@jest/globals'
import { EARLIER_WORKFLOWS } from '../compat/earlier-workflows.ts'
import { pullRequest } from './pull-request.ts'
import { forAct, writeWorkflow } from './repositories.ts'
import { SIX } from './six-steps.ts'
import { type Stubbed, startStubbed } from './stubbed.ts'

// Copies of released workflows, which have changed since. test/compat/earlier-workflows.test.ts checks the permissions of all.

let stubbed: Stubbed

beforeAll(async () => {
  stubbed = await startStubbed(['report-status', 'check-inputs', 'run-command'])
  // The value keeps its quotes and its comment.
  const run = `RUN: |\n    test "\${#TOKEN}" = 15`
  for (const [name, text] of Object.entries(EARLIER_WORKFLOWS))
    writeWorkflow(
      stubbed.caller,
      name,
      forAct(text).replace("RUN: ''", () => run),
    )
})
afterAll(() => stubbed.close())

const pull = (repository: string) => ({ event: 'pull_request', payload: pullRequest({ repository }) })
const form = (cloud: string) => ({ event: 'workflow_dispatch', inputs: { 'cluster-name': 'shop', cloud } })

test.each([
  ['pr-status-check', [...SIX, 'kubeconfig', 'teardown'], pull('octo/caller')],
  ['pr-status-check', [...SIX, 'kubeconfig'], pull('stranger/caller')],
  ['create-ephemeral-cluster', SIX, form('aws')],
  ['create-ephemeral-cluster', SIX, form('local')],
  ['scheduled-teardown', ['sweep'], { event: 'schedule' }],
  ['saved-cluster', ['cluster'], pull('octo/caller')],
])('%s runs %j', async (workflow, expected, trigger) => {
  const secrets = { RKE2_RUN_ENV: 'TOKEN="s3cr3t" # kept' }
  const { actions, exitCode, log } = await stubbed.run({
    workflow,
    token: 'token-that-writes',
    secrets,
    ...trigger,
  })
  expect(exitCode ? log : actions).toEqual(expected)
})
