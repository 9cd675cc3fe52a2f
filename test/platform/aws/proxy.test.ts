import { once } from 'node:events'
import { createServer, type IncomingMessage, type Server } from 'node:http'
import { type AddressInfo, connect, type Socket } from 'node:net'
import { pipeline } from 'node:stream'
import { DescribeVpcsCommand } from '@aws-sdk/client-ec2'
import { DescribeParametersCommand } from '@aws-sdk/client-ssm'
import { GetCallerIdentityCommand } from '@aws-sdk/client-sts'
import { afterAll, afterEach, beforeAll, expect, test } from '@jest/globals'
import { awsClients } from '../../../src/platform/aws/clients.ts'
import { httpRequest } from '../../../src/runtime/http-request.ts'
import { proxyAgent } from '../../../src/runtime/proxy-agent.ts'
import { cleanUpAfterEach } from '../../after-test.ts'
import { saveEnv } from '../../save-env.mjs'

const afterTest = cleanUpAfterEach()

const tunnels: string[] = []
const heads: IncomingMessage['headers'][] = []
let proxy: Server
let origin: Server
let proxyUrl = ''
let originUrl = ''

const portOf = (server: Server) => (server.address() as AddressInfo).port

/** A server, and a proxy that opens every tunnel to it, so that nothing leaves this machine. */
beforeAll(async () => {
  origin = createServer((_, response) => response.writeHead(302, { location: '/v1' }).end('moved'))
  proxy = createServer().on('connect', (request: IncomingMessage, client: Socket) => {
    tunnels.push(request.url ?? '')
    heads.push(request.headers)
    client.write('HTTP/1.1 200 Connection established\r\n\r\n')
    pipeline(client, connect(portOf(origin), '127.0.0.1'), client, () => {})
  })
  for (const server of [origin, proxy]) await once(server.listen(0, '127.0.0.1'), 'listening')
  proxyUrl = `http://user:secret@127.0.0.1:${portOf(proxy)}`
  originUrl = `http://127.0.0.1:${portOf(origin)}`
})

const restoreEnv = saveEnv()
afterEach(() => {
  restoreEnv()
  tunnels.length = 0
})
afterAll(() => {
  for (const server of [origin, proxy]) {
    server.closeAllConnections()
    server.close()
  }
})

/** The environment of a job behind the proxy. */
const behindProxy = (more: Record<string, string> = {}) => {
  delete process.env['AWS_ENDPOINT_URL']
  Object.assign(process.env, {
    HTTPS_PROXY: proxyUrl,
    HTTP_PROXY: proxyUrl,
    AWS_ACCESS_KEY_ID: 'AKIAX',
    AWS_SECRET_ACCESS_KEY: 'x',
    ...more,
  })
}

/** The tunnels that calls request. The server has no TLS, so the calls themselves fail. */
async function tunnelsOf(region: string): Promise<string[]> {
  const { ec2, sts } = awsClients(region)
  await ec2.send(new DescribeVpcsCommand({})).catch(() => {})
  await sts.send(new GetCallerIdentityCommand({})).catch(() => {})
  return [...tunnels]
}

test('AWS is called through HTTPS_PROXY with user and password, and the host name of each service', async () => {
  behindProxy()
  expect(await tunnelsOf('eu-west-1')).toEqual([
    'ec2.eu-west-1.amazonaws.com:443',
    'sts.eu-west-1.amazonaws.com:443',
  ])
  expect(heads.at(-1)?.['proxy-authorization']).toBe(`Basic ${Buffer.from('user:secret').toString('base64')}`)
})

test.each([
  ['us-east-1', 'ec2-fips.us-east-1.amazonaws.com:443'],
  ['us-gov-west-1', 'ec2.us-gov-west-1.amazonaws.com:443'],
])('AWS_USE_FIPS_ENDPOINT chooses the FIPS endpoint of %s', async (region, endpoint) => {
  behindProxy({ AWS_USE_FIPS_ENDPOINT: 'true' })
  expect((await tunnelsOf(region))[0]).toBe(endpoint)
})

test('China and GovCloud have other host names', async () => {
  behindProxy()
  expect(await tunnelsOf('cn-north-1')).toEqual([
    'ec2.cn-north-1.amazonaws.com.cn:443',
    'sts.cn-north-1.amazonaws.com.cn:443',
  ])
})

test('hosts in NO_PROXY are called directly', async () => {
  behindProxy({ NO_PROXY: 'localhost,.amazonaws.com' })
  for (const url of ['https://ec2.eu-west-1.amazonaws.com', 'https://localhost:4566'])
    expect(proxyAgent(url)).toBeUndefined()
  expect(proxyAgent('https://github.com')).toBeDefined()
})

test('the host of each request decides about the proxy', async () => {
  behindProxy({ NO_PROXY: 'ec2.eu-west-1.amazonaws.com', AWS_ENDPOINT_URL_EC2: originUrl })
  expect(await tunnelsOf('eu-west-1')).toEqual(['sts.eu-west-1.amazonaws.com:443'])
})

test('NO_PROXY is compared with the domain of the region', async () => {
  behindProxy({ NO_PROXY: '.amazonaws.com' })
  expect(await tunnelsOf('eusc-de-east-1')).toContain('ec2.eusc-de-east-1.amazonaws.eu:443')
})

test('downloads use the proxy too, and redirects are returned, not followed', async () => {
  behindProxy()
  const url = 'http://update.example.com/channel'
  expect(await httpRequest(url, { method: 'GET', timeoutMs: 60_000 })).toMatchObject({
    status: 302,
    location: '/v1',
    text: 'moved',
  })
  expect(tunnels).toEqual(['update.example.com:80'])
})

test('without proxy variables, and for localhost, no proxy is used', async () => {
  behindProxy()
  expect((await httpRequest(`${originUrl}/x`, { method: 'GET', timeoutMs: 60_000 })).status).toBe(302)
  expect(tunnels).toEqual([])
})

test('a request to a server that does not respond times out', async () => {
  const silent = createServer(() => {})
  afterTest(() => silent.close().closeAllConnections())
  await once(silent.listen(0, '127.0.0.1'), 'listening')
  const requests = httpRequest(`http://127.0.0.1:${portOf(silent)}/`, { method: 'GET', timeoutMs: 10 })
  await expect(requests).rejects.toThrow('no response within 0.01 s')
})

/** What calls to a server end with that always gives this answer. */
async function answersOf(status: number, body: string) {
  const server = createServer((_, response) =>
    response.writeHead(status, { 'content-type': 'text/html; charset=utf-8' }).end(body),
  )
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const endpoint = `http://127.0.0.1:${portOf(server)}`
  Object.assign(process.env, {
    AWS_ENDPOINT_URL: endpoint,
    AWS_ACCESS_KEY_ID: 'AKIAX',
    AWS_SECRET_ACCESS_KEY: 'x',
  })
  const { ec2, ssm } = awsClients('eu-west-1')
  const answers = await Promise.allSettled([
    ec2.send(new DescribeVpcsCommand({})),
    ssm.send(new DescribeParametersCommand({})),
  ])
  server.closeAllConnections()
  server.close()
  return answers
}

test.each([
  [
    'with XML inside, which the SDK takes for an empty answer',
    200,
    '<html><body><p>Log in</p></body></html>',
  ],
  ['that blocks a request', 403, '<!DOCTYPE html>\n<html><meta charset=utf-8><body>Blocked<br>by policy'],
])('a web page %s is no answer of AWS', async (_, status, page) => {
  for (const answer of await answersOf(status, page))
    expect(answer).toMatchObject({
      reason: {
        name: 'UserError',
        message: `something between this machine and AWS responded with a web page (status ${status})`,
        hint: expect.stringMatching(/HTTPS_PROXY, HTTP_PROXY and NO_PROXY/),
      },
    })
})

test('XML of a stand-in for AWS that is called HTML is read', async () => {
  const xml =
    '<DescribeVpcsResponse><vpcSet><item><vpcId>vpc-1</vpcId></item></vpcSet></DescribeVpcsResponse>'
  expect((await answersOf(200, xml))[0]).toMatchObject({ value: { Vpcs: [{ VpcId: 'vpc-1' }] } })
})

/** The error of a call through a proxy that answers every CONNECT like this, or through one that has stopped. */
async function errorBehind(answer: string | undefined) {
  const refusing = createServer().on('connect', (_, client: Socket) => client.end(answer))
  await once(refusing.listen(0, '127.0.0.1'), 'listening')
  const host = `127.0.0.1:${portOf(refusing)}`
  if (answer) afterTest(() => refusing.close())
  else await once(refusing.close(), 'close')
  behindProxy({ HTTPS_PROXY: `http://user:secret@${host}` })
  const error = await awsClients('eu-west-1', { clock: { now: Date.now, sleep: async () => {} } })
    .ssm.send(new DescribeParametersCommand({}))
    .catch((thrown) => thrown)
  return { host, error }
}

const refusal = (status: number, body: string) =>
  `HTTP/1.1 ${status} No\r\nContent-Length: ${body.length}\r\n\r\n${body}`

test.each([
  ['wants a login', refusal(407, ''), 'aws-blocked', /status 407.*requires a login/s],
  ['refuses in plain text', refusal(403, 'denied by policy'), 'aws-blocked', /status 403: denied by policy/],
  ['refuses in JSON', refusal(403, '{"error":"denied"}'), 'aws-blocked', /status 403.*Allow amazonaws/s],
  ['has no route', refusal(503, 'no healthy upstream'), 'aws-blocked', /status 503.*can’t reach AWS/s],
  ['has stopped', undefined, 'aws-unreachable', /ECONNREFUSED.*that it is running/s],
])('a proxy that %s is named, without its password', async (_, answer, code, words) => {
  const { host, error } = await errorBehind(answer)
  expect(error).toFailWith(code, `the proxy ${host}`, words)
  expect(`${error.message} ${error.hint}`).not.toContain('secret')
})

test('an error of AWS without its headers is still AWS’s', async () => {
  const xml = '<Response><Errors><Error><Code>InvalidVpcID.NotFound</Code></Error></Errors></Response>'
  expect((await answersOf(400, xml))[0]).toMatchObject({ reason: { name: 'InvalidVpcID.NotFound' } })
})
