import { expect, test } from '@jest/globals'
import { type LiveCluster, withLiveCluster } from '../../../bench/live-cluster.ts'
import { dist } from '../cloud.ts'

// They differ in etcd's image, in Cilium, and in the failure policies that they know.
const [OLD, NEW] = ['v1.35.4+rke2r1', 'v1.35.10+rke2r1']
const RKE2 = '/var/lib/rancher/rke2'
const KUBECTL = `${RKE2}/bin/kubectl --kubeconfig /etc/rancher/rke2/rke2.yaml`

const policyOf = (cluster: LiveCluster) =>
  cluster.kubectl('-n kube-system get helmchartconfig rke2-cilium -o jsonpath={.spec.failurePolicy}')

test('three servers get another etcd and stamped charts, and keep what was changed with kubectl', () => {
  const manifests =
    'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: shop, namespace: default }\ndata: { a: first }'
  return withLiveCluster(
    { dist, inputs: { servers: 3, agents: 1, 'rke2-version': OLD, manifests } },
    async (cluster) => {
      expect(await policyOf(cluster)).toBe('abort')
      await cluster.kubectl(`patch configmap shop --type=merge -p '{"data":{"a":"changed"}}'`)
      // The manifests are still where RKE2 applies them again.
      await cluster.shell(
        'bench-server-1',
        `cp -p ${RKE2}/server/applied-manifests/* ${RKE2}/server/manifests`,
      )
      await cluster.run('upgrade', { checks: 'etcd, nodes, cilium', timeout: '3m', 'rke2-version': NEW })
      expect(await cluster.kubectl('get nodes')).not.toContain(OLD)
      expect(await cluster.kubectl('get configmap shop -o jsonpath={.data.a}')).toBe('changed')
      expect(await policyOf(cluster)).toBe('retry')
    },
  )
}, 600_000)

test('after a bare restart with another etcd, the former API server hangs and keeps the new etcd from starting', () => {
  const inputs = { servers: 1, agents: 0, balancer: 'none', 'rke2-version': OLD }
  // At this speed, the kubelet waits for 30 s.
  return withLiveCluster({ dist, flags: ['--speed', '4'], inputs }, async (cluster) => {
    const url = `${cluster.artifactUrl}/${encodeURIComponent(NEW)}`
    const arch = process.arch === 'x64' ? 'amd64' : process.arch
    const tls = `${RKE2}/server/tls/etcd`
    const seen = await cluster.shell(
      'bench-server-1',
      `curl -fs ${url}/rke2.linux-${arch}.tar.gz | tar -xz -C /usr/local`,
      'etcd=$(pgrep -x etcd) api=$(pgrep -f "^kube-apiserver ")',
      'systemctl restart --no-block rke2-server',
      'while ps -o stat= -p $etcd | grep -qv Z; do sleep 0.1; done',
      `timeout 4 ${KUBECTL} get --raw /api/v1/nodes >/dev/null 2>&1 || echo "request: $?"`,
      'ps -o stat= -C etcd | grep -qv Z || echo "no etcd"',
      'kill -KILL $api',
      'until systemctl is-active --quiet rke2-server; do sleep 0.2; done',
      `${KUBECTL} get --raw /version | grep -o 'v1[^"]*'`,
      `curl -s --cacert ${tls}/server-ca.crt --cert ${tls}/client.crt --key ${tls}/client.key -d '{"ID":"1"}' https://127.0.0.1:2382/v3/cluster/member/remove`,
    )
    const [request, etcd, version, refusal = ''] = seen.split('\n')
    expect([request, etcd, version]).toEqual(['request: 124', 'no etcd', NEW])
    expect(JSON.parse(refusal)).toEqual({
      code: expect.any(Number),
      message: expect.stringContaining('etcdserver: '),
    })
  })
})
