import { once } from 'node:events'
import { createServer } from 'node:net'
import { expect, test } from '@jest/globals'
import { execInAgent, newAgentState } from '../../../src/simulated-rke2/cilium/exec.ts'

const NODES = [1, 2, 3].map((at) => ({ name: `n${at}`, ip: `172.31.0.${at}`, podCidr: `10.42.${at}.0/24` }))
const agent = (settings: Record<string, string> = {}) => ({ ...newAgentState('n1', settings), nodes: NODES })

test('cilium-dbg encrypt status', async () => {
  const command = ['cilium-dbg', 'encrypt', 'status']
  expect((await execInAgent(command, agent())).output).toMatch(/^Encryption: Disabled +\n$/)
  const { output } = await execInAgent(command, agent({ 'enable-wireguard': 'true' }))
  expect(output).toMatch(
    /^Encryption: Wireguard \(simulated\) +\nInterface: cilium_wg0\n.*\n\tNumber of peers: 2\n$/,
  )
})

test('hubble reports what the relay’s pod does', async () => {
  const relay = createServer((socket) => socket.end()).listen(0, '127.0.0.1')
  await once(relay, 'listening')
  const { port } = relay.address() as { port: number }
  const ask = (...words: string[]) =>
    execInAgent(['hubble', ...words, '--server', `127.0.0.1:${port}`, '-o', 'json'], agent())
  expect(JSON.parse((await ask('status')).output)).toMatchObject({ num_flows: '1', num_connected_nodes: 3 })
  expect(JSON.parse((await ask('observe', '--last', '1')).output)).toMatchObject({
    flow: { node_name: 'n1' },
  })
  relay.close()
  await once(relay, 'close')
  expect(await ask('status')).toMatchObject({
    exitCode: 1,
    output: expect.stringMatching(/code = Unavailable.*refused/i),
  })
  expect((await execInAgent(['hubble', 'list'], agent())).exitCode).toBe(1)
})
