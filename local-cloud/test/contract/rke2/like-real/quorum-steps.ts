import { expect } from '@jest/globals'
import { step } from '../../step.ts'
import { api, condition, etcdHealth, http, list, listening, nodeNamed, supervisor } from '../requests.ts'
import { until } from '../sandbox.ts'
import { type Cluster, credentials, memberOf, restart } from './cluster.ts'

/** Loss and recovery of the quorum. */
export async function quorumSteps(cluster: Cluster): Promise<void> {
  await step(
    'after a power loss of two of three servers, 6443 and 2381 report it, but not 9345',
    async () => {
      const { n1, n2, n3 } = cluster
      n2.stop('power loss')
      n3.stop('power loss')
      await until(
        () => etcdHealth(n1).body.includes('"health":"false"'),
        'etcd without a leader',
        60,
        () =>
          [n1, n2, n3].map((node) => `${node.name}: ${etcdHealth(node).body} ${listening(node)}`).join('\n'),
      )
      expect(supervisor(n1, '/ping')).toMatchObject({ status: 200, body: 'pong' })
      expect(supervisor(n1, '/v1-rke2/readyz', credentials(cluster, 'node'))).toMatchObject({
        status: 200,
        body: 'ok',
      })
      expect(http(n1, 'https://127.0.0.1:6443/readyz').status).toBe(401)
      const ready = api(n1, '/readyz', '-m 10')
      expect(ready.status).toBe(500)
      expect(ready.body).toMatch(/\[-\]etcd failed[\s\S]*\[-\]etcd-readiness failed/)
      // No response within a second, which is enough for a healthy server. The other request falls back to data on disk after 10 s (here 1 s).
      expect(supervisor(n1, '/v1-rke2/apiservers', credentials(cluster, 'node'), 1).status).toBe(0)
      expect(supervisor(n1, '/v1-rke2/server-bootstrap', credentials(cluster, 'server'), 60).status).toBe(200)
    },
  )

  await step('a returning member restores the quorum', async () => {
    const { n1, n2 } = cluster
    const up = restart(n2)
    await until(() => api(n1, '/readyz').body === 'ok', '6443 of n1', 60)
    expect(/"health": ?"true"/.test(etcdHealth(n1).body)).toBe(true)
    await up
  })

  await step('the leases of the dead server have new holders', async () => {
    const { n1 } = cluster
    const holders = () =>
      (list(n1, '/apis/coordination.k8s.io/v1/namespaces/kube-system/leases') ?? [])
        .filter(({ metadata }) => !metadata.name.startsWith('apiserver-'))
        .map(({ spec }) => String(spec['holderIdentity']).replace(/_.*/, ''))
    await until(() => holders().length >= 5 && !holders().includes('n3'), 'new holders', 60)
  })

  await step(
    'EtcdIsVoter is updated every 5 minutes (here 15 s), without changing lastTransitionTime',
    async () => {
      const times = () => {
        const voter = condition(nodeNamed(cluster.n1, 'n1'), 'EtcdIsVoter')
        return voter ? [voter.lastHeartbeatTime, voter.lastTransitionTime].map(Date.parse) : []
      }
      await until(() => (times()[0] ?? 0) - (times()[1] ?? 0) >= 14_000, 'a heartbeat')
    },
  )

  await step('kubectl delete node removes a server’s etcd member and its control plane', async () => {
    const { n1, n3 } = cluster
    await restart(n3)
    expect(api(n1, '/api/v1/nodes/n3', '-X DELETE').status).toBe(200)
    await until(() => memberOf(n1, 'n3') === undefined, 'the removal')
    const words = 'Local Node deleted or removed from etcd cluster, cleaning up server static pods'
    await until(() => n3.journal().includes(words), 'its last words')
    await until(() => nodeNamed(n1, 'n3') === undefined, 'the Node to be gone')
  })
}
