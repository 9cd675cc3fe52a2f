import type { CheckContext } from '../../../src/actions/verify-ha/checks/probes/check-context.ts'
import type { Verdict } from '../../../src/actions/verify-ha/checks/verdict/check.ts'
import { aCluster } from '../../actions/verify-ha/checks/a-cluster.ts'
import { aContext, healthy } from '../../actions/verify-ha/checks/a-context.ts'
import type { Reply } from '../../simulator/nodes/running-nodes.ts'

/** Three servers and three agents that can be powered off. The first server that runs leads etcd. */
export function poweredCluster(reply: Reply = healthy, more: Partial<CheckContext> = {}) {
  const off = new Set<string>()
  const power = { cut: 0, restored: 0 }
  const { servers, agents } = aCluster(3, 3)
  const context = aContext(
    (script, node) => {
      const answer = reply(script, node)
      if (script.name !== 'check-server' || answer instanceof Error) return answer
      const probe = answer as { etcd: object }
      const leader = servers.find(({ instanceId }) => !off.has(instanceId))
      return { ...probe, etcd: { ...probe.etcd, isLeader: node.name === leader?.name } }
    },
    {
      nodes: async () => {
        const now = (nodes: typeof servers) =>
          nodes.map((node) => ({
            ...node,
            state: off.has(node.instanceId) ? ('stopped' as const) : ('running' as const),
          }))
        return { servers: now(servers), agents: now(agents) }
      },
      cutPower: async (id) => {
        off.add(id)
        power.cut++
      },
      restorePower: async (id) => {
        off.delete(id)
        power.restored++
      },
      ...more,
    },
  )
  return { context, power, off }
}

export const figureOf = ({ figures }: Verdict, name: string) =>
  figures?.find((figure) => figure.name === name)?.value
