import { GetCallerIdentityCommand } from '@aws-sdk/client-sts'
import { afterEach, beforeEach, expect, test } from '@jest/globals'
import { openContext } from '../../src/context/open-context.ts'
import { withRenewedCredentials } from '../../src/context/with-renewed-credentials.ts'
import { readRequest } from '../../src/settings/read-request.ts'
import { stepIo } from '../operations/step-io.ts'
import { serveJobRole } from '../platform/github/job-role.ts'

let job = { requests: [], state: {}, close: () => {} }
beforeEach(async () => {
  job = await serveJobRole()
})
afterEach(() => job.close())

const contextFor = (io) => openContext(readRequest({ 'cluster-name': 'pr-42' }).spec, io)

/** Makes three calls at once in work that takes hours, with a client that was in use before, as that of the lease. */
async function callLater({ expired }) {
  const { io, lines } = stepIo()
  const masked = []
  const context = contextFor({ ...io, log: { ...io.log, secret: (value) => masked.push(value) } })
  const { sts } = contextFor(io).aws
  await sts.config.credentials()
  const calls = await withRenewedCredentials(context, process.env, () => {
    job.state.expired = expired
    return Promise.allSettled([1, 2, 3].map(() => sts.send(new GetCallerIdentityCommand({}))))
  })
  const renewals = job.requests.filter((request) => !request.startsWith('GetCallerIdentity'))
  return { errors: calls.flatMap(({ reason }) => reason?.hint ?? []), renewals, masked, lines }
}

test('valid credentials are kept, and with them the job’s session policies', async () => {
  expect(await callLater({ expired: false })).toEqual({ errors: [], renewals: [], masked: [], lines: [] })
})

test('expired credentials are renewed once, masked, and kept out of the environment of commands', async () => {
  const before = { ...process.env }
  expect(await callLater({ expired: true })).toEqual({
    errors: [],
    renewals: [
      '/token?api-version=2&audience=sts.amazonaws.com Bearer bearer',
      'AssumeRoleWithWebIdentity arn:aws:iam::123456789012:role/ci GitHubActions the job’s token',
    ],
    masked: ['the job’s token', 'ASIANEW', 'new', 'new token'],
    lines: [expect.stringMatching(/^notice .*without any session policy/)],
  })
  expect({ ...process.env }).toEqual(before)
})

test.each(['false', 'off'])('RKE2_ACTION_RENEW_CREDENTIALS=%s turns renewal off', async (value) => {
  process.env['RKE2_ACTION_RENEW_CREDENTIALS'] = value
  const { errors, renewals } = await callLater({ expired: true })
  expect([errors[0], renewals]).toEqual([expect.stringContaining('have expired'), []])
})

test('by default, a role that a session policy may limit is not assumed again, and the error says what to set', async () => {
  delete process.env['RKE2_ACTION_RENEW_CREDENTIALS']
  process.env['GITHUB_ACTIONS'] = 'true'
  const { errors, renewals } = await callLater({ expired: true })
  expect(renewals).toEqual([])
  expect(errors[0]).toContain('RKE2_ACTION_RENEW_CREDENTIALS: true')
})

test('by default, a role of setup is assumed again', async () => {
  delete process.env['RKE2_ACTION_RENEW_CREDENTIALS']
  job.state.role = 'ci-acme-shop-d3edcbd8-pr'
  expect((await callLater({ expired: true })).errors).toEqual([])
})

test('a role of setup with a path is assumed again by its whole ARN', async () => {
  delete process.env['RKE2_ACTION_RENEW_CREDENTIALS']
  Object.assign(job.state, { role: 'ci-acme-shop-d3edcbd8', path: '/teams/shop/' })
  expect((await callLater({ expired: true })).renewals[1]).toContain(
    ':role/teams/shop/ci-acme-shop-d3edcbd8 ',
  )
})

test('a failed renewal is a warning with the consequence, and the call fails as expired', async () => {
  job.state.tokenStatus = 403
  const { errors, lines } = await callLater({ expired: true })
  expect(errors[0]).toContain('have expired')
  expect(lines[0]).toMatch(/^warning .*status 403.*run verify-ha again/)
})

test('a job that can’t renew them gets a warning with the consequence', async () => {
  delete process.env['ACTIONS_ID_TOKEN_REQUEST_URL']
  const { io, lines } = stepIo()
  await withRenewedCredentials(
    contextFor(io),
    { ...process.env, GITHUB_ACTIONS: 'true' },
    async () => undefined,
  )
  expect(lines).toEqual([
    expect.stringMatching(/^notice .*without the permission id-token: write.*run verify-ha again/),
  ])
})
