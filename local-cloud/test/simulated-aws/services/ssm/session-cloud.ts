import { once } from 'node:events'
import { createServer } from 'node:http'
import {
  type AddressInfo,
  connect,
  createServer as createTcpServer,
  type Server,
  type Socket,
} from 'node:net'
import {
  DescribeSessionsCommand,
  ResumeSessionCommand,
  SSMClient,
  StartSessionCommand,
  type StartSessionResponse,
} from '@aws-sdk/client-ssm'
import { afterEach } from '@jest/globals'
import { WebSocket } from 'ws'
import type { Identity } from '../../../../src/machines/agent/identity.ts'
import { serveSessions } from '../../../../src/machines/agent/session/sessions.ts'
import { authorityOf } from '../../../../src/simulated-aws/services/authority.ts'
import { createSessionGateway } from '../../../../src/simulated-aws/services/ssm/sessions/gateway.ts'
import { createWire } from '../../../../src/simulated-aws/wire/create-wire.ts'
import { signedHeaders } from '../../wire/sign.ts'
import { eventually, type StartOptions, startCloud } from '../start-cloud.ts'
import { openClient } from './session-client.ts'

const closing: (() => void)[] = []
afterEach(() => {
  for (const close of closing.splice(0)) close()
})

const MANAGED_NODES = 'arn:aws:iam::aws:policy/AmazonSSMManagedInstanceCore'

/** A cloud with an HTTP server and one machine whose agent serves sessions, all in this process. */
export async function startSessionCloud(options: StartOptions = {}) {
  const cloud = startCloud(options)
  const { world, overHttp: handlers, channels, call } = cloud
  const authority = authorityOf(world)
  const gateway = createSessionGateway({ handlers, authority, region: world.region, channels })
  const server = createServer(gateway.before(createWire(handlers, { authority }))).on(
    'upgrade',
    gateway.upgrade,
  )
  const endpoint = `http://127.0.0.1:${await listen(server)}`

  await cloud.createProfile('node')
  await call('iam', 'AttachRolePolicy', { RoleName: 'node', PolicyArn: MANAGED_NODES })
  const target = await cloud.launchOne({ IamInstanceProfile: { Name: 'node' } })
  const identity: Identity = {
    nodeId: target,
    region: world.region,
    availabilityZone: undefined,
    availabilityZoneId: undefined,
    register: async () => {},
    credentials: async () => {
      const { accessKeyId = '', secretAccessKey = '', token = '' } = world.credentials.get(target) ?? {}
      return { accessKeyId, secretAccessKey, sessionToken: token }
    },
    discardCredentials: () => {},
  }
  const line = await startLine(endpoint)
  void serveSessions({ endpoint: line.endpoint, identity }, () => new Promise(() => {}))
  await eventually(
    () => call('ssm', 'GetConnectionStatus', { Target: target }),
    ({ Status }) => Status === 'connected',
  )
  const ssm = new SSMClient({ endpoint, region: world.region, credentials: world.userKey, maxAttempts: 1 })
  closing.push(() => ssm.destroy())
  const start = (port: number, more: object = {}) =>
    ssm.send(
      new StartSessionCommand({
        Target: target,
        DocumentName: 'AWS-StartPortForwardingSession',
        Parameters: { portNumber: [String(port)] },
        ...more,
      }),
    )
  return {
    ...cloud,
    endpoint,
    target,
    ssm,
    start,
    /** Simulates a power loss of the machine. */
    cutAgentOff: line.cut,
    resume: (SessionId: string | undefined) => ssm.send(new ResumeSessionCommand({ SessionId })),
    /** Ids and states of sessions; ended ones come last. */
    async sessions() {
      const states = (['Active', 'History'] as const).map((State) =>
        ssm.send(new DescribeSessionsCommand({ State })),
      )
      return (await Promise.all(states)).flatMap(({ Sessions = [] }) => Sessions)
    },
    /** Opens a signed websocket and returns the HTTP status. */
    openSigned({ StreamUrl = '' }: StartSessionResponse): Promise<number> {
      const url = new URL(StreamUrl)
      const headers = signedHeaders({
        ...world.userKey,
        region: world.region,
        scope: 'ssmmessages',
        at: new Date(),
        method: 'GET',
        url,
        body: '',
        headers: {},
      })
      const socket = new WebSocket(url, { headers })
      closing.push(() => socket.terminate())
      return new Promise((resolve) => {
        socket.on('error', () => {}).on('open', () => resolve(101))
        socket.on('unexpected-response', (_, { statusCode = 0 }) => resolve(statusCode))
      })
    },
    /** A client that has joined a new session and completed the handshake. */
    async join(port: number) {
      const session = await start(port)
      const client = openClient(session)
      closing.push(client.leave)
      await client.ready
      return { ...client, session }
    },
  }
}

async function listen(server: Server): Promise<number> {
  const sockets = new Set<Socket>()
  server.on('connection', (socket: Socket) => sockets.add(socket)).listen(0, '127.0.0.1')
  await once(server, 'listening')
  closing.push(() => {
    server.close()
    // The server doesn't close connections that became websockets.
    for (const socket of sockets) socket.destroy()
  })
  return (server.address() as AddressInfo).port
}

/** A proxy between the agent and the cloud, which the test can disconnect. */
async function startLine(endpoint: string) {
  const port = Number(new URL(endpoint).port)
  const ways = new Set<Socket>()
  let isCut = false
  const server = createTcpServer((socket) => {
    if (isCut) return void socket.destroy()
    const upstream = connect(port, '127.0.0.1')
    for (const one of [socket, upstream]) ways.add(one.on('error', () => {}))
    socket.pipe(upstream).pipe(socket)
  })
  const cut = () => {
    isCut = true
    for (const one of ways) one.destroy()
  }
  closing.push(cut)
  return { endpoint: `http://127.0.0.1:${await listen(server)}`, cut }
}

/** An echo server. */
export const startEcho = () =>
  listen(createTcpServer((socket) => void socket.on('error', () => {}).pipe(socket)))
