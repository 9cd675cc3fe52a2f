import { expect, test } from '@jest/globals'
import { setClusterOutputs } from '../../src/operations/outputs.ts'

const node = (name, privateIp) => ({ name, privateIp, rke2Version: 'v1.36.6+rke2r1', expiresAt: Number.NaN })

test('the output cluster has the address of every node, before and after the work', async () => {
  const nodes = { servers: [node('pr-42-server-1', '10.0.0.4')], agents: [] }
  const context = {
    spec: { clusterName: 'pr-42', balancer: 'none', expose: [] },
    aws: { region: 'eu-west-1' },
    nodes: async () => nodes,
    balancer: async () => undefined,
  }
  const seen = []
  const io = { output: (name, value) => name === 'cluster' && seen.push(JSON.parse(value)) }
  await setClusterOutputs(context, io)
  nodes.agents.push(node('pr-42-agent-1', '10.0.0.5'))
  await setClusterOutputs(context, io)
  const server = { name: 'pr-42-server-1', address: '10.0.0.4' }
  expect(seen).toEqual([
    {
      name: 'pr-42',
      region: 'eu-west-1',
      endpoint: 'https://10.0.0.4:6443',
      host: '10.0.0.4',
      servers: [server],
      agents: [],
    },
    expect.objectContaining({ servers: [server], agents: [{ name: 'pr-42-agent-1', address: '10.0.0.5' }] }),
  ])
})
