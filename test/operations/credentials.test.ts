import { afterEach, expect, test } from '@jest/globals'
import { provisionNodes } from '../../src/actions/provision-nodes/provision-nodes.ts'
import { operate } from '../../src/operations/operate.ts'
import { renewNow } from '../../src/platform/aws/account.ts'
import { states } from '../../src/platform/github/job-files.ts'
import { assumePolicies } from '../phases/role-session.ts'
import { serveJobRole } from '../platform/github/job-role.ts'
import { fakeCluster } from '../simulator/fake-cluster.ts'
import { stepIo } from './step-io.ts'

let job = { requests: [], close: () => {} }
afterEach(() => {
  job.close()
  delete process.env['AWS_SESSION_TOKEN']
})

/** A job with a role, whose STS is that of GitHub's stand-in. */
async function operateInJob(operation) {
  const { nextRun, world } = await fakeCluster()
  await provisionNodes.run(await nextRun({ servers: 1, agents: 0 }))
  await assumePolicies(world, [
    JSON.stringify({ Statement: { Effect: 'Allow', Action: '*', Resource: '*' } }),
  ])
  const cloud = { ...process.env }
  job = await serveJobRole()
  const { AWS_ENDPOINT_URL, AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY, AWS_SESSION_TOKEN } = cloud
  Object.assign(
    process.env,
    { AWS_ENDPOINT_URL_STS: process.env['AWS_ENDPOINT_URL'] },
    { AWS_ENDPOINT_URL, AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY, AWS_SESSION_TOKEN },
  )
  // The local cloud would not know new keys, so only the request for them is seen.
  job.state.tokenStatus = 500
  const { io } = stepIo(process.env)
  const planned = { finishes: ['creation'], plan: async () => ({ steps: [] }), work: () => ({ phases: [] }) }
  await operate({ ...planned, ...operation }, { given: { 'cluster-name': 'pr-42' } }, io)
  return states.record.get(io)
}

test('the role is recorded for the post step also without a teardown', async () => {
  const record = await operateInJob({ isShort: () => true })
  expect(record).toMatchObject({ teardown: 'never', role: { roleArn: 'arn:aws:iam::123456789012:role/ci' } })
  await renewNow()
  expect(job.requests.join()).not.toContain('/token')
})

test('an operation can renew its credentials unless it says that it is short', async () => {
  await operateInJob({})
  expect(job.requests.join()).not.toContain('/token')
  await expect(renewNow()).rejects.toFailWith('identity-token-unavailable', '500')
  expect(job.requests.join()).toContain('/token')
})
