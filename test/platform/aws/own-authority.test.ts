import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer, type IncomingMessage } from 'node:http'
import { createServer as createTlsServer, type Server } from 'node:https'
import { type AddressInfo, connect, type Socket } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { GetCallerIdentityCommand } from '@aws-sdk/client-sts'
import { afterAll, afterEach, beforeAll, expect, test } from '@jest/globals'
import { externalDataInterceptor } from '@smithy/core/config'
import { WebSocketServer } from 'ws'
import { resolveVersion } from '../../../src/context/resolve-version.ts'
import { openWebSocket } from '../../../src/features/api-access/open-websocket.ts'
import { awsClients } from '../../../src/platform/aws/clients.ts'
import { httpRequest } from '../../../src/runtime/http-request.ts'
import { cleanUpAfterEach } from '../../after-test.ts'
import { issueCertificate } from '../../issue-certificate.ts'
import { saveEnv } from '../../save-env.mjs'

const afterTest = cleanUpAfterEach()

const directory = mkdtempSync(join(tmpdir(), 'rke2-action-authority-'))
const file = (name: string) => join(directory, name)

const SSO_KEYS = { accessKeyId: 'ASIASSO', secretAccessKey: 'x', sessionToken: 'x', expiration: 4e12 }
const servers: Server[] = []

/** An HTTPS server that answers as STS does, as a release channel, and as the data channel of a session. */
async function serve(tls): Promise<string> {
  const server = createTlsServer(tls, (request, response) => {
    if (request.url?.startsWith('/federation/credentials'))
      return response.end(JSON.stringify({ roleCredentials: SSO_KEYS }))
    if (request.method !== 'POST')
      return response.writeHead(302, { location: 'https://github.test/v1.35.4+rke2r1' }).end()
    const account = '<Account>111122223333</Account>'
    return response.end(
      `<GetCallerIdentityResponse><GetCallerIdentityResult>${account}</GetCallerIdentityResult></GetCallerIdentityResponse>`,
    )
  })
  new WebSocketServer({ server }).on('connection', (socket) => socket.on('error', () => {}))
  await once(server.listen(0, '127.0.0.1'), 'listening')
  servers.push(server)
  return `https://localhost:${(server.address() as AddressInfo).port}`
}

const urls: Record<string, string> = {}
beforeAll(async () => {
  const issuer = issueCertificate(['company.test'])
  writeFileSync(file('company.pem'), issuer.cert)
  writeFileSync(file('notepad.pem'), `\ufeff${issuer.cert}`)
  urls['valid'] = await serve(issueCertificate(['localhost', 'service.test'], { issuer }))
  urls['expired'] = await serve(issueCertificate(['localhost'], { issuer, isExpired: true }))
  urls['other'] = await serve(issueCertificate(['other.test'], { issuer }))
  urls['self'] = await serve(issueCertificate(['localhost']))
})

afterEach(saveEnv())
afterAll(() => {
  for (const server of servers) {
    server.closeAllConnections()
    server.close()
  }
  rmSync(directory, { recursive: true, force: true })
})

const trust = (name: string) => {
  process.env['AWS_CA_BUNDLE'] = file(name)
}

const credentials = { AWS_ACCESS_KEY_ID: 'AKIAX', AWS_SECRET_ACCESS_KEY: 'x' }
async function callAws(url: string) {
  Object.assign(process.env, { ...credentials, AWS_ENDPOINT_URL: url })
  return (await awsClients('eu-west-1').sts.send(new GetCallerIdentityCommand({}))).Account
}

/** Credentials of a profile after `aws sso login`. */
async function logInBySso(url: string, profile = 'sso') {
  const start = 'https://company.test/start'
  const config = [
    `[profile sso]\nsso_start_url=${start}\nsso_region=eu-west-1\nsso_account_id=1\nsso_role_name=ci`,
    '[profile mfa]\nrole_arn=arn:aws:iam::1:role/ci\nsource_profile=keys\nmfa_serial=arn:aws:iam::1:mfa/me',
    '[profile keys]\naws_access_key_id=AKIAX\naws_secret_access_key=x',
  ]
  writeFileSync(file('config'), config.join('\n'))
  externalDataInterceptor.interceptToken(start, { accessToken: 'token', expiresAt: '2100-01-01T00:00:00Z' })
  for (const name of Object.keys(credentials)) delete process.env[name]
  Object.assign(process.env, { AWS_CONFIG_FILE: file('config'), AWS_PROFILE: profile, AWS_ENDPOINT_URL: url })
  return (await awsClients('eu-west-1').sts.config.credentials()).accessKeyId
}

test('a profile with mfa_serial is told how to get credentials', async () => {
  await expect(logInBySso(urls['valid'] ?? '', 'mfa')).rejects.toFailWith(
    'mfa-required',
    'profile mfa ',
    'aws configure export-credentials',
  )
})

async function openSession(url: string) {
  Object.assign(process.env, credentials)
  const address = { id: 'one', url: `${url.replace('https', 'wss')}/v1/data-channel/one`, token: 'secret' }
  const socket = await openWebSocket(awsClients('eu-west-1').ssm, address, {
    clientId: 'one',
    onMessage: () => {},
  })
  socket.terminate()
  return 'open'
}

const followChannel = (url: string) =>
  resolveVersion({ rke2Version: 'stable', channelUrl: url, artifactUrl: url }, { info: () => {} } as never)

const CONNECTIONS: [string, (url: string) => Promise<unknown>, string][] = [
  ['the AWS clients', callAws, '111122223333'],
  ['the clients for SSO', logInBySso, 'ASIASSO'],
  ['the release channel', followChannel, 'v1.35.4+rke2r1'],
  ['the websocket of a session', openSession, 'open'],
]

test.each(CONNECTIONS)('%s trust the authority in AWS_CA_BUNDLE', async (_, open, answer) => {
  trust('company.pem')
  expect(await open(urls['valid'] ?? '')).toBe(answer)
})

test('AWS_CA_BUNDLE may begin with a byte-order mark', async () => {
  trust('notepad.pem')
  expect(await callAws(urls['valid'] ?? '')).toBe('111122223333')
})

test.each(CONNECTIONS)('%s trust it through a proxy, too', async (_, open, answer) => {
  trust('company.pem')
  const tunnels: string[] = []
  const sockets: Socket[] = []
  const proxy = createServer().on('connect', (request: IncomingMessage, client: Socket) => {
    tunnels.push(request.url ?? '')
    const upstream = connect(Number(new URL(urls['valid'] ?? '').port), '127.0.0.1', () => {
      client.write('HTTP/1.1 200 Connection established\r\n\r\n')
      upstream.pipe(client).pipe(upstream)
    })
    for (const socket of [upstream, client]) sockets.push(socket.on('error', () => socket.destroy()))
  })
  afterTest(() => {
    // After CONNECT they are no longer the server's.
    for (const socket of sockets) socket.destroy()
    proxy.close()
  })
  await once(proxy.listen(0, '127.0.0.1'), 'listening')
  process.env['HTTPS_PROXY'] = `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`
  expect(await open('https://service.test')).toBe(answer)
  expect(new Set(tunnels)).toEqual(new Set(['service.test:443']))
})

test.each(CONNECTIONS)('%s say that the authority is unknown, and what to set', async (_, open) => {
  const { host } = new URL(urls['valid'] ?? '')
  await expect(open(urls['valid'] ?? '')).rejects.toMatchObject({
    name: 'UserError',
    message: expect.stringContaining(`${host} is from an authority`),
    hint: expect.stringContaining('set AWS_CA_BUNDLE to a PEM file'),
  })
})

test.each([
  ['expired', 'or of its authority has expired', 'Check the clock'],
  ['other', 'is for another name', 'Use a name that is in the certificate'],
  ['self', 'is self-signed', 'set AWS_CA_BUNDLE to a PEM file with that certificate'],
])('a certificate with another fault: %s', async (name, fault, hint) => {
  trust('company.pem')
  const [[, open]] = CONNECTIONS as [(typeof CONNECTIONS)[number]]
  await expect(open(urls[name] ?? '')).rejects.toFailWith(
    'tls-failed',
    `${new URL(urls[name] ?? '').host} ${fault}`,
    hint,
  )
})

test('a server without TLS is named', async () => {
  const plain = createServer((_, response) => response.end())
  afterTest(() => plain.close())
  await once(plain.listen(0, '127.0.0.1'), 'listening')
  const url = `https://localhost:${(plain.address() as AddressInfo).port}`
  await expect(httpRequest(url, { method: 'GET', timeoutMs: 60_000 })).rejects.toFailWith(
    'tls-failed',
    'speak TLS',
  )
})

test.each([
  ['missing.pem', undefined, 'ENOENT'],
  ['empty.pem', 'no certificate here', 'no certificate in PEM format'],
])('a wrong AWS_CA_BUNDLE is an error: %s', (name, content, why) => {
  if (content) writeFileSync(file(name), content)
  trust(name)
  expect(() => awsClients('eu-west-1')).toThrow(
    expect.objectContaining({ code: 'ca-bundle-invalid', message: expect.stringContaining(why) }),
  )
})
