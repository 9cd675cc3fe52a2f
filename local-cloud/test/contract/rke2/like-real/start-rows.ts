import { expect, test } from '@jest/globals'
import { condition, isVoter, nodeNamed } from '../requests.ts'
import type { Cluster } from './cluster.ts'

/** How servers and an agent start. */
export function startRows(cluster: Cluster): void {
  test('first server: /ping, etcd, 6443, Node, readyz, in this order', () => {
    expect(cluster.firstServer).toEqual(['/ping', '2379', '6443', 'Node', '/v1-rke2/readyz'])
  })

  test('READY=1 comes with "rke2 is up and running"', () => {
    for (const node of [cluster.n1, cluster.n2, cluster.n3])
      expect(node.bash('cat /run/ready')).toContain('ready')
  })

  test('servers can join as soon as the first server has its token and port 9345', () => {
    for (const node of [cluster.n2, cluster.n3, cluster.n4])
      expect(node.journal()).not.toContain('level=fatal')
  })

  test('two servers join at once: one learner at a time, and its Node appears after its promotion', () => {
    // On a busy machine a learner may come and go between two looks; the journals below hold that there were two.
    for (const { members } of cluster.joining)
      expect(members.filter((member) => member.isLearner).length).toBeLessThanOrEqual(1)
    for (const { nodes, members: there } of cluster.joining)
      for (const { metadata } of nodes.filter((node) => /n[23]/.test(node.metadata.name))) {
        const own = there.find((member) => member.name?.startsWith(metadata.name))
        expect([metadata.name, isVoter(own)]).toEqual([metadata.name, true])
      }
    const journals = `${cluster.n2.journal()}${cluster.n3.journal()}`
    expect(journals).toMatch(
      /Waiting for other members to finish joining etcd cluster: etcdserver: (too many learner members in cluster|unhealthy cluster)/,
    )
    const promoted = [cluster.n1, cluster.n2, cluster.n3].map((node) => node.journal()).join()
    expect(promoted).toContain('Promoted learner n2')
    expect(promoted).toContain('Promoted learner n3')
  })

  test('EtcdIsVoter never showed MemberIsLearner', () => {
    const reasons = cluster.joining.flatMap(({ nodes }) =>
      nodes.map((node) => condition(node, 'EtcdIsVoter')?.reason),
    )
    expect(new Set(reasons.filter(Boolean))).toEqual(new Set(['MemberNotLearner']))
  })

  test('a short token works with a warning; a full token has no warning', () => {
    const warning =
      /level=warning msg="Cluster CA certificate is not trusted by the host CA bundle, but the token does not include a CA hash/
    expect(cluster.n2.journal()).toMatch(warning)
    expect(cluster.n3.journal()).not.toMatch(warning)
  })

  test('an agent warns about keys for servers, and joins', () => {
    expect(cluster.n4.journal()).toContain('msg="Unknown flag --cni found in config.yaml, skipping\\n"')
    expect(cluster.n4.journal()).toContain('rke2 agent is up and running')
  })

  test('pods of different nodes reach each other', () => {
    // Nodes get their ranges in the order in which the controller manager sees them, which need not be that of their names.
    const range = nodeNamed(cluster.n1, 'n1')?.spec?.podCIDR ?? ''
    const address = range.replace('.0/24', '.2')
    expect(cluster.n4.bash(`curl -s -m 5 http://${address}:4240/hello`)).toContain('n1')
  })
}
