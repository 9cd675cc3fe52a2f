import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { createServer } from 'node:http'
import {
  createSandbox,
  gatewayOf,
  healthAddressOf,
  inNamespace,
  unwireSandbox,
} from '../../kubelet/sandbox.ts'
import type { PeerNode } from '../datapath.ts'
import { HEALTH_PORT } from '../health.ts'
import { type Program, startProgram } from './program.ts'

const KEY = 'cilium-health'

/**
 * Serves health probes on port 4240, on the node itself and on an endpoint in its pod network, so that other nodes can test both paths. The endpoint's
 * responder stops with the agent, and other nodes then report this node as unreachable.
 */
export async function answerHealth({ ip, podCidr }: PeerNode, program: Program): Promise<void> {
  await answerHello(ip)
  // The namespace of a previous agent is deleted, but its veth may still exist.
  await unwireSandbox(KEY)
  const { namespace } = await createSandbox(KEY, healthAddressOf(podCidr), gatewayOf(podCidr))
  const responder = inNamespace(namespace, 'cilium-health-responder')
  spawn('nsenter', responder, { stdio: 'inherit', signal: program.signal }).once('error', (error) => {
    if (!program.signal.aborted)
      program.write(`level=error msg="No health endpoint" error="${error.message}"`)
  })
}

/** `cilium-health-responder`: responds in the network namespace in which it is started. */
export async function runResponder(): Promise<number> {
  const { signal } = startProgram()
  await answerHello('0.0.0.0')
  await once(signal, 'abort')
  return 0
}

async function answerHello(address: string): Promise<void> {
  const server = createServer(({ url }, response) => response.writeHead(url === '/hello' ? 200 : 404).end())
  server.listen(HEALTH_PORT, address)
  await once(server, 'listening')
}
