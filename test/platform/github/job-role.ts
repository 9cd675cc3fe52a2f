import { once } from 'node:events'
import { createServer } from 'node:http'
import { text } from 'node:stream/consumers'
import { useAccount } from '../../../src/platform/aws/account.ts'
import { saveEnv } from '../../save-env.mjs'

const WHO =
  '<Arn>arn:aws:sts::123456789012:assumed-role/ROLE/GitHubActions</Arn><Account>123456789012</Account>'
const NEW =
  '<Credentials><AccessKeyId>ASIANEW</AccessKeyId><SecretAccessKey>new</SecretAccessKey><SessionToken>new token</SessionToken><Expiration>2036-01-01T00:00:00Z</Expiration></Credentials>'
const ROLE = '<Role><Arn>arn:aws:iam::123456789012:rolePATHROLE</Arn></Role>'
const answers = { GetCallerIdentity: WHO, GetRole: ROLE, AssumeRoleWithWebIdentity: NEW }
const EXPIRED =
  '<ErrorResponse><Error><Type>Sender</Type><Code>ExpiredToken</Code><Message>The security token included in the request is expired</Message></Error></ErrorResponse>'

/** A server for GitHub's identity tokens and STS, and the environment of a job with the role `ci`. */
export async function serveJobRole() {
  const restoreEnv = saveEnv()
  const requests = []
  const state = { tokenStatus: 200, expired: false, role: 'ci', path: '/' }
  const server = createServer(async (request, response) => {
    if (request.method === 'GET') {
      requests.push(`${request.url} ${request.headers.authorization}`)
      return response.writeHead(state.tokenStatus).end('{"value":"the job’s token"}')
    }
    const body = new URLSearchParams(await text(request))
    const action = body.get('Action')
    if (action !== 'GetRole')
      requests.push(
        [action, body.get('RoleArn'), body.get('RoleSessionName'), body.get('WebIdentityToken')].join(' '),
      )
    const isOld = request.headers['x-amz-security-token'] === 'old token'
    if (state.expired && isOld) return response.writeHead(403).end(EXPIRED)
    const result = `<${action}Result>${answers[action].replace('ROLE', state.role).replace('PATH', state.path)}</${action}Result>`
    response.end(
      `<${action}Response xmlns="https://sts.amazonaws.com/doc/2011-06-15/">${result}</${action}Response>`,
    )
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const endpoint = `http://127.0.0.1:${server.address().port}`
  Object.assign(process.env, {
    AWS_ENDPOINT_URL: endpoint,
    AWS_ACCESS_KEY_ID: 'ASIAOLD',
    AWS_SECRET_ACCESS_KEY: 'old',
    AWS_SESSION_TOKEN: 'old token',
    RKE2_ACTION_RENEW_CREDENTIALS: 'true',
    ACTIONS_ID_TOKEN_REQUEST_TOKEN: 'bearer',
    ACTIONS_ID_TOKEN_REQUEST_URL: `${endpoint}/token?api-version=2`,
  })
  const close = () => {
    restoreEnv()
    useAccount({})
    server.closeAllConnections()
    server.close()
  }
  return { requests, state, close }
}
