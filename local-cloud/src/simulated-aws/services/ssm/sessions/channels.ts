import type { WebSocket } from 'ws'
import { typeOf } from '../../../../machines/agent/session/session-message.ts'
import { hasEnded, type NodeSession } from '../../../world/node-session.ts'
import type { World } from '../../../world/world.ts'
import {
  closedMessage,
  greeting,
  publication,
  readTaskComplete,
  startMessage,
  withShortHeader,
} from './control-messages.ts'
import { relay } from './relay-messages.ts'
import { deliversToAgent, deliversToClient } from './session-faults.ts'
import { createTokens } from './tokens.ts'

/** The two ends of a session, and the agent's own channel. */
type Role = 'client' | 'agent' | 'control'

interface Line {
  client: WebSocket | undefined
  agent: WebSocket | undefined
  /** Messages of the agent that arrived before the client. */
  early: Buffer[]
  /** Milliseconds since the epoch. */
  lastActivityAt: number
}

/** The websockets of agents and clients in Session Manager. The state of sessions is in the world. */
export interface SessionChannels {
  /** Whether the node's agent is connected. */
  isConnected(nodeId: string): boolean
  /** Announces a new session to the node's agent. */
  begin(session: NodeSession, document: object): void
  /** Ends a session for the agent and the client, who gets `details`. */
  end(sessionId: string, outcome: Pick<NodeSession, 'status' | 'details'>): void
  /** Creates a token for joining a channel once: a session's, or with the role `control` a node's. */
  tokenFor(channelId: string, role: Role): string
  /** @returns false for an invalid or expired token */
  join(channelId: string, token: string, socket: WebSocket): boolean
}

/** The account's default "idle session timeout". Clients send keep-alives in real time, so `speed` doesn't shorten it. */
const IDLE_MS = 20 * 60_000
const IDLE_CHECK_MS = 1_000

export function createSessionChannels(world: World): SessionChannels {
  const { nodeSessions, clock, faults } = world
  const controls = new Map<string, WebSocket>()
  const lines = new Map<string, Line>()
  const tokens = createTokens<Role>(clock)

  const change = (id: string, difference: Partial<NodeSession>) => {
    const session = nodeSessions.get(id)
    if (session && !hasEnded(session)) nodeSessions.set(id, { ...session, ...difference })
  }
  const recordPing = (line: Line) => {
    line.lastActivityAt = clock.now()
  }

  const end: SessionChannels['end'] = (id, outcome) => {
    const [line, session] = [lines.get(id), nodeSessions.get(id)]
    if (!line || !session) return
    lines.delete(id)
    change(id, { ...outcome, endedAt: clock.now() })
    const message = closedMessage(session, outcome.details)
    // An agent that has not joined the session yet is informed through its control channel.
    const agent = line.agent ?? controls.get(session.target)
    agent?.send(message)
    line.client?.send(withShortHeader(message))
    line.client?.close()
  }

  const joinControl = (nodeId: string, socket: WebSocket) => {
    controls.get(nodeId)?.terminate()
    controls.set(nodeId, socket)
    socket.on('close', () => {
      if (controls.get(nodeId) === socket) controls.delete(nodeId)
    })
    socket.on('message', (data: Buffer, binary) => {
      if (!binary || typeOf(data) !== 'agent_task_complete') return
      const { TaskId, Output, FinalTaskStatus } = readTaskComplete(data)
      end(TaskId, { status: FinalTaskStatus === 'Failed' ? 'Failed' : 'Terminated', details: Output })
    })
  }

  const joinAgent = (line: Line, socket: WebSocket) => {
    line.agent?.terminate()
    line.agent = socket
    relay(socket, () => line.client, {
      onData: () => recordPing(line),
      passes: (message) => deliversToClient(faults, message),
      onNoPeer: (message) => {
        if (!line.client) line.early.push(message)
      },
    })
  }

  const joinClient = (id: string, line: Line, socket: WebSocket) => {
    const returns = line.client !== undefined
    line.client?.terminate()
    line.client = socket
    recordPing(line)
    change(id, { status: 'Connected' })
    for (const message of [greeting(), ...line.early.splice(0)]) socket.send(message)
    if (returns) line.agent?.send(publication('start_publication'))
    socket.on('close', () => {
      if (line.client !== socket || !lines.has(id)) return
      change(id, { status: 'Disconnected' })
      line.agent?.send(publication('pause_publication'))
    })
    relay(socket, () => line.agent, {
      onData: () => recordPing(line),
      passes: (message) => deliversToAgent(faults, socket, message),
    })
  }

  const idle = setInterval(() => {
    for (const [id, { client, lastActivityAt }] of lines) {
      const silence = clock.now() - lastActivityAt
      const isIdleFault = () => client && silence > IDLE_CHECK_MS && faults.triggers('session-idle')
      if (silence > IDLE_MS || isIdleFault()) end(id, { status: 'Terminated', details: '' })
    }
  }, IDLE_CHECK_MS)
  idle.unref()
  world.signal.addEventListener('abort', () => clearInterval(idle))

  return {
    isConnected: (nodeId) => controls.has(nodeId),
    begin(session, document) {
      lines.set(session.id, { client: undefined, agent: undefined, early: [], lastActivityAt: clock.now() })
      controls.get(session.target)?.send(startMessage(session, document))
    },
    end,
    tokenFor: tokens.issue,
    join(channelId, token, socket) {
      const role = tokens.redeem(channelId, token)
      const line = lines.get(channelId)
      if (role === 'control') joinControl(channelId, socket)
      else if (role === 'client' && line) joinClient(channelId, line, socket)
      else if (role === 'agent' && line) joinAgent(line, socket)
      else return false
      return true
    },
  }
}
