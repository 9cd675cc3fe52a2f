import { execFileSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { createServer, type IncomingMessage } from 'node:http'
import { get } from 'node:https'
import { type AddressInfo, connect, type Server, type Socket } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pipeline } from 'node:stream'
import { createServer as createTlsServer } from 'node:tls'
import { afterAll, expect, test } from '@jest/globals'
import { authorityOf } from '../../local-cloud/src/simulated-aws/services/authority.ts'
import { createServices } from '../../local-cloud/src/simulated-aws/services/create-services.ts'
import { fakeHypervisor } from '../../local-cloud/src/simulated-aws/services/fake-hypervisor.ts'
import { serveS3 } from '../../local-cloud/src/simulated-aws/services/s3/serve-s3.ts'
import { createWorld } from '../../local-cloud/src/simulated-aws/world/world.ts'
import { startWireServer } from '../../local-cloud/test/simulated-aws/wire/wire-server.ts'
import { systemClock } from '../../src/runtime/clock.ts'
import { proxyAgent } from '../../src/runtime/proxy-agent.ts'
import { cleanUpAfterEach } from '../after-test.ts'
import { runAction } from '../run-action.ts'
import { saveEnv } from '../save-env.mjs'
import { dist } from './cloud.ts'

const afterTest = cleanUpAfterEach()

const directory = mkdtempSync(join(tmpdir(), 'rke2-action-proxy-'))
afterAll(() => rmSync(directory, { recursive: true, force: true }))

/** The server and its connections are closed when the test ends. @returns its port */
async function listen(server: Server): Promise<number> {
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const sockets: Socket[] = []
  server.on('connection', (socket) => sockets.push(socket))
  afterTest(() => {
    for (const socket of sockets) socket.destroy()
    return once(server.close(), 'close')
  })
  return (server.address() as AddressInfo).port
}

/** Unlike `pipe`, this also closes one side when the other is reset. */
const bridge = (one: Socket, other: Socket) => pipeline(one, other, one, () => {})

/** Every tunnel leads to `tlsPort`. `tunnels` has the hosts that were asked for. */
async function startProxy(tlsPort: number) {
  const tunnels = new Set<string>()
  const proxy = createServer().on('connect', (request: IncomingMessage, client: Socket) => {
    tunnels.add(request.url ?? '')
    client.write('HTTP/1.1 200 Connection established\r\n\r\n')
    bridge(client, connect(tlsPort, '127.0.0.1'))
  })
  return { url: `http://127.0.0.1:${await listen(proxy)}`, tunnels }
}

/** A certificate for `aws.test`, which has no DNS record, so it can only be reached through the proxy. */
function certificate(): { key: string; cert: string } {
  const [key, cert] = [join(directory, 'key.pem'), join(directory, 'cert.pem')]
  const name = ['-subj', '/CN=aws.test', '-addext', 'subjectAltName=DNS:aws.test']
  const kind = ['-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:prime256v1', '-nodes', '-days', '1']
  execFileSync('openssl', ['req', '-x509', ...kind, ...name, '-keyout', key, '-out', cert], {
    stdio: 'ignore',
  })
  return { key, cert }
}

test('a request gets its tunnel after the TLS handshake, whose unread answer would make Node.js drop it', async () => {
  const { key, cert } = certificate()
  const tlsPort = await listen(createTlsServer({ key: readFileSync(key), cert: readFileSync(cert) }))
  afterTest(saveEnv())
  process.env['https_proxy'] = (await startProxy(tlsPort)).url
  const agent = proxyAgent('https://aws.test')
  expect(agent).toBeDefined()
  const request = get('https://aws.test', { agent, ca: readFileSync(cert) }).on('error', () => {})
  const [socket] = await once(request, 'socket')
  expect(socket.authorized).toBe(true)
  request.destroy()
})

test('the committed bundle works through a proxy, with end-to-end TLS', async () => {
  const controller = new AbortController()
  afterTest(() => controller.abort())
  const world = createWorld({ clock: systemClock, speed: 200, signal: controller.signal })
  const machines = fakeHypervisor({ world, answer: () => ({ exitCode: 0, stdout: '' }) })
  const aws = await startWireServer(
    createServices(world, machines),
    { authority: authorityOf(world) },
    (wire) => serveS3(world, wire),
  )
  afterTest(() => aws.close())
  const { key, cert } = certificate()
  const awsPort = Number(new URL(aws.endpoint).port)
  const tls = createTlsServer({ key: readFileSync(key), cert: readFileSync(cert) }, (socket) =>
    bridge(socket, connect(awsPort, '127.0.0.1')),
  )
  const tlsPort = await listen(tls)
  const { url, tunnels } = await startProxy(tlsPort)
  const lines: string[] = []
  const { exitCode } = await runAction({
    file: join(dist, 'teardown/index.js'),
    inputs: { 'cluster-name': 'demo' },
    env: {
      AWS_ENDPOINT_URL: 'https://aws.test',
      AWS_REGION: world.region,
      HTTPS_PROXY: url,
      NODE_EXTRA_CA_CERTS: cert,
      AWS_ACCESS_KEY_ID: world.userKey.accessKeyId,
      AWS_SECRET_ACCESS_KEY: world.userKey.secretAccessKey,
    },
    directory,
    signal: controller.signal,
    onLine: (line) => lines.push(line),
  })
  expect(lines.join('\n')).toContain('nothing is left: 0 instances')
  expect(exitCode).toBe(0)
  expect([...tunnels]).toEqual(['aws.test:443'])
})
