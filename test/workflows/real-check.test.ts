import { expect, test } from '@jest/globals'
import { breakStep } from '../operations/single-phase/break-step.ts'
import { checkOnAws, checkOnRunner } from './run-check.ts'
import { failingIn, inlinedCheck, resultsOfSix, SIX } from './six-steps.ts'
import { textOf } from './workflow-files.ts'

test('a pull request gets a cluster on the runner, with its config, its command and a secret, and a status', async () => {
  const run = await checkOnRunner({
    // every-failure.test.ts has three servers.
    workflow: textOf('workflows/pr-status-check.yml')
      .replace('servers: 3', "servers: 1\n      checks: '!disk'")
      .replace(
        "RUN: &run ''",
        'RUN: &run kubectl get nodes --selector team=shop; rke2-action exec --on all -- true; echo "got $TOKEN"',
      ),
    config: { 'server-labels': 'team=shop', 'server-instance-type': 'm6i.large' },
    secrets: { RKE2_RUN_ENV: 'OTHER=unused-value\nTOKEN=s3cr3t-of-the-shop' },
  })
  expect(run.exitCode ? run.log : run.status).toBe(
    'success: local cluster, verdict pass (simulated RKE2; not checked: quorum, disk)',
  )
  expect(resultsOfSix(run)).toEqual(SIX.map(() => 'success'))
  expect(run.log).toMatch(/pr-42-server-1 +Ready/)
  expect(run.summary).toMatch(/conformance.*5 tests passed/)
  expect(run.annotations.filter((line) => /is ignored/.test(line))).toEqual([])
  expect(run.log).toContain('got ***')
  expect(run.log).not.toMatch(/K10[0-9a-f]{64}|s3cr3t/)
  expect(run.annotations).toContainEqual(expect.stringMatching(/^notice: .*on AWS: server-instance-type$/))
})

test('a failed conformance test makes the check red, is named in the status, and leaves nothing', async () => {
  const run = await checkOnAws(inlinedCheck('aws'), (cloud) => breakStep(cloud, 'verify-ha'))
  expect(resultsOfSix(run)).toEqual(failingIn('verify-ha'))
  expect(run.status).toMatch(/^failure: verify-ha: conformance: tests failed: 1 of 5 .*DNS/)
})
