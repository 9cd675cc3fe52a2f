import { afterAll, beforeAll, expect, test } from '@jest/globals'
import { createClosedSubnet } from '../closed-subnet.ts'
import { type Cloud, startCloud } from '../cloud.ts'
import { onNode } from '../run-command.ts'

let cloud: Cloud
beforeAll(async () => {
  cloud = await startCloud()
})
afterAll(() => cloud?.stop())

const KUBECTL = '/var/lib/rancher/rke2/bin/kubectl --kubeconfig /etc/rancher/rke2/rke2.yaml'

const REGISTRIES = `mirrors:
  docker.io: { endpoint: [https://registry.example.com] }
configs:
  registry.example.com: { auth: { username: ci, password: only-for-this-test } }
`

const MANIFESTS = `apiVersion: v1
kind: Namespace
metadata: { name: shop }
---
apiVersion: helm.cattle.io/v1
kind: HelmChartConfig
metadata: { name: rke2-metrics-server, namespace: kube-system }
spec: { valuesContent: "replicas: 1" }
`

/** The arguments that RKE2 started with, as it writes them on its Node. */
const argumentsOf = async (node: string): Promise<string[]> =>
  JSON.parse(
    await onNode(
      cloud,
      'own-server-1',
      `${KUBECTL} get node ${node} -o jsonpath='{.metadata.annotations.rke2\\.io/node-args}'`,
    ),
  )

test('a user’s settings, registries and manifests are in effect, in a VPC without internet access', async () => {
  const closed = {
    'cluster-name': 'own',
    ttl: '4h',
    servers: '1',
    agents: '1',
    'min-zones': '1',
    'subnet-ids': await createClosedSubnet(cloud),
    'artifact-url': 'http://local-cloud.s3.eu-west-1.amazonaws.com/rke2',
  }
  // The bucket is in the local cloud's network only.
  cloud.env['HTTP_PROXY'] = cloud.endpoint
  const refused = await cloud.act('cluster', closed)
  expect([refused.exitCode, refused.log]).toEqual([
    1,
    expect.stringMatching(
      /can’t reach Systems Manager: .* no VPC endpoint with private DNS for ssm, ssmmessages/,
    ),
  ])
  const { log, exitCode } = await cloud.act('cluster', {
    ...closed,
    'create-endpoints': 'true',
    checks: 'nodes',
    'rke2-config': 'profile: cis\nkubelet-arg: [max-pods=200]\nselinux: no\ntls-san: rke2.example.com\n',
    'rke2-server-config': 'kubelet-arg+: v=2\nwrite-kubeconfig-mode: "0640"\n',
    registries: REGISTRIES,
    manifests: MANIFESTS,
  })
  expect([exitCode, log]).toEqual([0, expect.stringContaining('registered')])
  const download = 'curl -s -m 1 http://mirror.local-cloud.internal/ || echo "code $?"'
  expect(await onNode(cloud, 'own-agent-1', download)).toContain('code 28')
  const server = (await argumentsOf('own-server-1')).join(' ')
  expect(server).toContain('--kubelet-arg max-pods=200 --kubelet-arg v=2')
  expect(server).toContain('--tls-san rke2.example.com')
  expect(server).toContain('--profile cis')
  expect(await onNode(cloud, 'own-server-1', 'stat -c %a /etc/rancher/rke2/rke2.yaml')).toContain('640')
  for (const node of ['own-server-1', 'own-agent-1'])
    expect(await onNode(cloud, node, 'cat /etc/rancher/rke2/registries.yaml')).toContain(REGISTRIES.trim())
  expect(log).not.toContain('only-for-this-test')
  expect(await onNode(cloud, 'own-server-1', `${KUBECTL} get namespace shop -o name`)).toContain('shop')
  expect(await onNode(cloud, 'own-server-1', `${KUBECTL} get storageclass local-path -o name`)).toContain(
    'local-path',
  )
  const agent = (await argumentsOf('own-agent-1')).join(' ')
  expect(agent).toContain('--kubelet-arg max-pods=200')
  expect(agent).not.toMatch(/v=2|tls-san/)
  expect(await onNode(cloud, 'own-agent-1', 'journalctl -u rke2-agent --no-pager')).not.toContain(
    'Unknown flag',
  )

  const down = await cloud.act('teardown', { 'cluster-name': 'own' })
  expect(down.log).toContain('nothing is left')
  expect(JSON.parse(down.outputs['residue'])).toMatchObject({ 'VPC endpoints': [] })
  expect(down.exitCode).toBe(0)
})
