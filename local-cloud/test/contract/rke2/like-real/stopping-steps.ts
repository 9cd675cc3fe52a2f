import { expect } from '@jest/globals'
import { step } from '../../step.ts'
import { condition, etcdHealth, http, isVoter, listening, nodeNamed, supervisor } from '../requests.ts'
import { until } from '../sandbox.ts'
import { type Cluster, FIRST, join, memberOf, RKE2, restart } from './cluster.ts'

/** Stopped and killed processes, in an order that the cluster survives. */
export async function stoppingSteps(cluster: Cluster): Promise<void> {
  await step('the kubelet restarts a killed etcd', async () => {
    const { n1 } = cluster
    const pid = () => n1.bash('cat /run/k3s/containers/etcd.pid').trim()
    const before = pid()
    n1.bash(`kill -9 ${before}`)
    await until(() => /"health": ?"true"/.test(etcdHealth(n1).body) && pid() !== before, 'etcd again')
  })

  await step('SIGTERM stops RKE2 and the kubelet; etcd and the API server keep running', async () => {
    const { n3 } = cluster
    n3.stop('SIGTERM')
    await until(() => supervisor(n3, '/ping').status === 0, '9345 closed')
    expect(listening(n3)).toEqual(expect.arrayContaining(['*:6443', '127.0.0.1:2379', '172.31.0.13:2379']))
    expect(listening(n3)).not.toContain('*:10250')
    expect(http(n3, 'https://127.0.0.1:6443/readyz').status).toBe(401)
    expect(etcdHealth(n3).status).toBe(200)
  })

  await step('after SIGTERM it restarts as the same member, without contacting `server:`', async () => {
    const { n1, n3 } = cluster
    const before = memberOf(n1, 'n3')?.ID
    // An unreachable address: a server with existing data doesn't use it.
    await restart(n3, join('n3', cluster.fullToken).replace(FIRST, '172.31.0.99'))
    expect(memberOf(n1, 'n3')?.ID).toBe(before)
  })

  // From RKE2's source, not observed: a static pod's manifest has a hash of its certificates.
  await step('a new name in tls-san replaces etcd and the API server, and both ports serve it', async () => {
    const { n3 } = cluster
    const pids = () =>
      ['etcd', 'kube-apiserver'].map((name) => n3.bash(`cat /run/k3s/containers/${name}.pid`))
    const before = pids()
    n3.stop('SIGTERM')
    await until(() => supervisor(n3, '/ping').status === 0, '9345 closed')
    await restart(n3, `${join('n3', cluster.fullToken)}tls-san: [new.example]\n`)
    const statusAt = (port: number, path: string) =>
      n3.bash(
        `curl -s -o /dev/null -w '%{http_code}' --cacert ${RKE2}/server/tls/server-ca.crt --resolve new.example:${port}:127.0.0.1 https://new.example:${port}${path} || true`,
      )
    expect([statusAt(6443, '/readyz'), statusAt(9345, '/ping')]).toEqual(['401', '200'])
    expect(pids().filter((pid) => before.includes(pid))).toEqual([])
  })

  await step('rke2-killall.sh stops everything, empties pod-manifests and keeps the database', () => {
    const { n3 } = cluster
    n3.stop('killall')
    expect(listening(n3).filter((address) => !/:(22|53)$/.test(address))).toEqual([''])
    expect(n3.bash(`ls ${RKE2}/agent/pod-manifests`)).toBe('')
    expect(n3.bash(`ls ${RKE2}/server/db/etcd`)).toContain('member')
  })

  await step('a joining server waits while a member is down', async () => {
    const n5 = await cluster.sandbox.node('n5', '172.31.0.15')
    n5.start('server', join('n5', cluster.secret))
    await until(() => n5.journal().includes('etcdserver: unhealthy cluster'), 'the refusal', 60)
    // The dead server is still reported as a voter: EtcdIsVoter shows that it has joined, not that it is healthy.
    expect(condition(nodeNamed(cluster.n1, 'n3'), 'EtcdIsVoter')?.status).toBe('True')
    await until(
      () => condition(nodeNamed(cluster.n1, 'n3'), 'Ready')?.status === 'Unknown',
      'Ready of the dead server to be Unknown',
    )
    // It is a learner for less than a second, and may be promoted before it logs that it waits. So it is killed from within, as soon as its etcd listens.
    const isBack = restart(cluster.n3)
    n5.bash(
      'until (: </dev/tcp/127.0.0.1/2379) 2>/dev/null; do sleep 0.01; done; kill -9 $(cat /run/rke2.pid)',
    )
    await isBack
  })

  await step(
    'a server killed as a learner is promoted all the same, without a Node by which to remove the member',
    async () => {
      await until(() => isVoter(memberOf(cluster.n1, 'n5')), 'the promotion', 60)
      expect(nodeNamed(cluster.n1, 'n5')).toBeUndefined()
      const { ID } = memberOf(cluster.n1, 'n5') ?? {}
      const etcd = `${RKE2}/server/tls/etcd`
      const removed = http(
        cluster.n1,
        'https://127.0.0.1:2382/v3/cluster/member/remove',
        `--cacert ${etcd}/server-ca.crt --cert ${etcd}/client.crt --key ${etcd}/client.key -d '{"ID":"${ID}"}'`,
      )
      expect(removed.status).toBe(200)
      expect(memberOf(cluster.n1, 'n5')).toBeUndefined()
    },
  )
}
