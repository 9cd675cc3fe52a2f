import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect } from '@jest/globals'
import { stringify } from 'yaml'
import { startLocalRunner } from '../e2e/local-runner.ts'
import { startGithubApi } from '../github-api/github-api.ts'
import { startFakeCloud } from '../simulator/fake-cloud.ts'
import { pullRequest } from './pull-request.ts'
import { startReal } from './real.ts'
import { relayInto } from './relay-into.ts'
import { writeWorkflow } from './repositories.ts'
import { VARS } from './stubbed.ts'

/** Runs pr-status-check in a second repository, with the committed bundles. `workflow` replaces its text. @returns also the last status */
async function runCheck({ workflow, config, files, from, enter, env, secrets }) {
  const real = startReal()
  const api = await startGithubApi({ tokens: { 'token-that-writes': 'write' } })
  const closeRelay = enter && (await relayInto(enter, api.url))
  try {
    if (workflow) writeWorkflow(real.caller, 'pr-status-check', workflow)
    for (const [name, text] of Object.entries({ ...files, '.github/cluster.yaml': stringify(config) })) {
      mkdirSync(dirname(join(real.caller, name)), { recursive: true })
      writeFileSync(join(real.caller, name), text)
    }
    const run = await real.run({
      workflow: 'pr-status-check',
      event: 'pull_request',
      token: 'token-that-writes',
      payload: pullRequest({ repository: from }),
      enter,
      secrets,
      env: { ...env, GITHUB_API_URL: api.url, AWS_EC2_METADATA_DISABLED: 'true' },
    })
    const { state, description } = api.statuses.at(-1) ?? {}
    if (state !== run.jobs['pr-status-check/ha'] || !state) throw new Error(run.log)
    return { ...run, status: `${state}: ${description}` }
  } finally {
    closeRelay?.()
    real.close()
    await api.close()
  }
}

/** For a fork, so with `cloud: local`. It must leave the runner as it was, and never call AWS. @param releases real ones, instead of the simulated RKE2 */
export async function checkOnRunner({ releases, config, ...options }) {
  const runner = await startLocalRunner(releases)
  try {
    const before = await runner.state()
    const run = await runCheck({
      ...options,
      from: 'stranger/caller',
      config: { 'artifact-url': runner.mirror, 'rke2-version': runner.versions[0], ...config },
      enter: runner.enter,
      env: Object.fromEntries(Object.entries(runner.env).filter(([name]) => !name.startsWith('GITHUB_'))),
    })
    expect([await runner.state(), await runner.callsToAws()]).toEqual([before, 0])
    return run
  } finally {
    runner.stop()
  }
}

/** In an account with fake machines, in which it must leave nothing. @param prepare may break the account's scripts */
export async function checkOnAws(workflow, prepare = (_cloud) => {}) {
  const cloud = await startFakeCloud()
  try {
    prepare(cloud)
    const before = await cloud.listResources()
    const { checks: _, ...config } = cloud.inputs
    const session = {
      AccessKeyId: cloud.accessKeyId,
      SecretAccessKey: cloud.secretAccessKey,
      SessionToken: '',
    }
    const run = await runCheck({
      workflow,
      from: 'octo/caller',
      config: { ...config, agents: 1, 'health-check': 'classic' },
      env: {
        AWS_ENDPOINT_URL: cloud.endpoint,
        STAND_IN_SESSIONS: JSON.stringify({ [VARS.RKE2_PR_ROLE]: session }),
      },
    })
    expect(cloud.calls.get('RunInstances') ? cloud.world.instances.size : run.log).toBe(4)
    expect(await cloud.listResources()).toEqual(before)
    return run
  } finally {
    await cloud.stop()
  }
}
