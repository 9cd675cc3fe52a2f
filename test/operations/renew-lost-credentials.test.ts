import { afterEach, beforeEach, expect, test } from '@jest/globals'
import { renewLostCredentials } from '../../src/operations/end-job.ts'
import { awsClients } from '../../src/platform/aws/clients.ts'
import { createLog, formatEntry } from '../../src/runtime/log.ts'
import { flakyServer, OUTAGE } from '../flaky-server.ts'
import { serveJobRole } from '../platform/github/job-role.ts'
import { recordPauses } from '../record-pauses.ts'

const ROLE = 'arn:aws:iam::123456789012:role/ci'
const record = {
  awsRegion: 'eu-west-1',
  role: { roleArn: ROLE, sessionName: 'GitHubActions', audience: 'sts.amazonaws.com' },
}
let job = { requests: [], state: {}, close: () => {} }
beforeEach(async () => {
  job = await serveJobRole()
})
afterEach(() => job.close())

async function renewed(of = record) {
  const lines = []
  const log = createLog(
    { write: (entry) => lines.push(`${entry.level} ${formatEntry(entry)}`), mask: () => {} },
    Date.now,
  )
  await renewLostCredentials(of, { log })
  return { lines, token: (await awsClients('eu-west-1').sts.config.credentials()).sessionToken }
}

test('credentials that have expired by the end of the job are renewed by its identity token', async () => {
  job.state.expired = true
  const { lines, token } = await renewed()
  expect(token).toBe('new token')
  expect(lines[0]).toContain(`assumed ${ROLE} again`)
})

test('credentials that another step has removed are renewed', async () => {
  for (const name of ['AWS_ACCESS_KEY_ID', 'AWS_SECRET_ACCESS_KEY', 'AWS_SESSION_TOKEN'])
    process.env[name] = ''
  Object.assign(process.env, { AWS_EC2_METADATA_DISABLED: 'true', HOME: '/nowhere' })
  expect((await renewed()).token).toBe('new token')
})

test('RKE2_ACTION_RENEW_CREDENTIALS=false also holds at the end of the job', async () => {
  job.state.expired = true
  process.env['RKE2_ACTION_RENEW_CREDENTIALS'] = 'false'
  expect((await renewed()).token).toBe('old token')
})

test('valid credentials are not renewed', async () => {
  expect((await renewed()).token).toBe('old token')
  expect(job.requests).toEqual(['GetCallerIdentity   '])
})

test('an error of GitHub’s token service is logged', async () => {
  Object.assign(job.state, { expired: true, tokenStatus: 403 })
  const { lines, token } = await renewed()
  expect(token).toBe('old token')
  expect(lines[0]).toMatch(/^warning .*could not assume .*role\/ci again: .*status 403/)
})

test('an outage of GitHub’s token service is retried', async () => {
  recordPauses()
  job.state.expired = true
  const { url } = await flakyServer(OUTAGE, (_, response) => response.end('{"value":"the job’s token"}'))
  process.env['ACTIONS_ID_TOKEN_REQUEST_URL'] = `${url}/token?api-version=2`
  expect((await renewed()).token).toBe('new token')
})
