import type { CheckContext } from '../../../../src/actions/verify-ha/checks/probes/check-context.ts'
import type { ClusterNodes } from '../../../../src/decisions/state/nodes.ts'
import { silentLog } from '../../../../src/runtime/log.ts'
import { answersOf, NOW, type Reply, runnerOf } from '../../../simulator/nodes/running-nodes.ts'
import { hurriedClock } from '../../../simulator/virtual-time.ts'
import { aCluster } from './a-cluster.ts'

/** A cluster with the given answers. */
export function aContext(
  reply: Reply,
  more: Partial<CheckContext> = {},
): CheckContext & { scripts: string[] } {
  const scripts: string[] = []
  const cluster: ClusterNodes = aCluster(3, 3)
  return {
    scripts,
    cluster: 'pr-42',
    region: 'eu-west-1',
    labelsAndTaints: {
      servers: { labels: [], taints: ['CriticalAddonsOnly=true:NoExecute'] },
      agents: { labels: [], taints: [] },
      groups: [],
    },
    wireguard: false,
    clock: hurriedClock(NOW),
    log: silentLog,
    signal: new AbortController().signal,
    runUrl: 'me@here',
    whenBusy: { onBusy: 'fail', timeout: 1200 },
    runner: {
      run(script, nodes) {
        scripts.push(script.name)
        return runnerOf(reply).run(script, nodes)
      },
    },
    nodes: async () => cluster,
    balancer: async () => ({
      dnsName: 'pr-42.example',
      addresses: [],
      targets: cluster.servers.flatMap(({ instanceId }) =>
        [6443, 9345].map((port) => ({ instanceId, port, state: 'healthy', reason: '', description: '' })),
      ),
    }),
    canCutPower: () => true,
    cutPower: async () => {},
    restorePower: async () => {},
    ...more,
  }
}

const whole = answersOf(aCluster(3, 3))

/** What the writer of a drill has counted after the loss of a leader. */
const FAILOVER = {
  ...{ accepted: 40, refused: 2, longestGapMs: 6_000, sinceLastMs: 120, now: 0, electionMs: 5_800 },
  reads: { accepted: 50, refused: 2, longestGapMs: 5_900 },
  balancer: { accepted: 190, refused: 10, longestGapMs: 6_100 },
  leases: [{ name: 'kube-scheduler', idleMs: 16_200 }],
}

/** The answers of 3 servers and 3 agents. */
export const healthy: Reply = (script, node) =>
  script.name === 'drill-writes' ? { ...(whole(script, node) as object), ...FAILOVER } : whole(script, node)
