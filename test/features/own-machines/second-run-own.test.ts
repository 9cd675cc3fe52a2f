import { expect, test } from '@jest/globals'
import { runPhases } from '../../../src/context/phase.ts'
import { inviteWith } from '../../../src/features/own-machines/invite-machines.ts'
import { clusterPhases } from '../../../src/operations/run-start.ts'
import { fakeCluster } from '../../simulator/fake-cluster.ts'

const EDGE = { topology: 'edge', servers: 1, agents: 1, 'tailscale-key': '/edge/key' }
const PAIR = { topology: 'datacenter', servers: 1, agents: 1, 'balancer-address': '192.168.10.5' }

/** Scripts that change something on a machine that is part of the cluster. */
const CHANGES = /^(remove-member|delete-nodes|start-|join-server|join-agent|restore-|register-again)/

test.each([
  ['edge', EDGE, ['100.64.0.10', '100.64.0.11']],
  ['datacenter', PAIR, ['192.168.10.10', '192.168.10.11']],
])(
  '%s: the same run again, and one without any setting, change nothing and warn of nothing',
  async (_, settings, addresses) => {
    const cluster = await fakeCluster()
    const { sent, ran, lines, nextRun, join } = cluster

    await runPhases([inviteWith({})], await nextRun(settings))
    await join('hv-1', 'server')
    await join('hv-2', 'agent')
    if (settings === PAIR) for (const name of ['hv-3', 'hv-4']) await join(name, 'balancer')
    await runPhases(clusterPhases, await nextRun(settings))
    for (const again of [settings, {}]) {
      lines.length = sent.length = 0
      const context = await nextRun(again)
      await runPhases(clusterPhases, context)
      expect(ran(CHANGES)).toEqual([])
      expect(lines.filter((line) => /^(warning|error|notice)/.test(line))).toEqual([])
      const { servers, agents } = await context.nodes()
      expect([...servers, ...agents].map(({ privateIp }) => privateIp)).toEqual(addresses)
    }
  },
)
