import { afterAll, beforeAll, describe, expect, test } from '@jest/globals'
import { findKubernetes, NOT_RUN } from '../../local-cloud/test/contract/upstream-kubernetes.ts'
import { closePort } from './close-port.ts'
import { type Cloud, startUpstreamCloud } from './cloud.ts'
import { machines, onNode } from './run-command.ts'

// What fails a job, on one cluster with Kubernetes' own control plane. columns/ has all other faults.

const kubernetes = findKubernetes()
const upstream = kubernetes ? describe : (_: string, tests: () => void) => describe.skip(NOT_RUN, tests)
const cluster = { 'cluster-name': 'shop' }

upstream('three servers', () => {
  let cloud: Cloud
  beforeAll(async () => {
    cloud = await startUpstreamCloud(kubernetes)
  }, 60_000)
  afterAll(() => cloud?.stop())

  async function expectFailure(checks: string, finding: RegExp) {
    const run = await cloud.act('verify-ha', { ...cluster, checks, 'settle-time': '0s' })
    expect([run.exitCode, run.outputs['verdict'], run.log]).toEqual([
      1,
      'fail',
      expect.stringMatching(finding),
    ])
  }

  test('pass all checks', async () => {
    // Without WireGuard, pods meet on UDP 8472.
    const run = await cloud.act('cluster', {
      ...cluster,
      agents: '0',
      wireguard: 'false',
      'api-access': 'none',
    })
    expect([run.exitCode, run.log]).toEqual([0, expect.stringContaining('shop is highly available')])
    for (const check of ['etcd', 'connectivity', 'conformance']) expect(run.log).toContain(`✓ ${check}: `)
  })

  test('fail connectivity and conformance when a security group closes the pod network', async () => {
    await closePort(cloud, 'shop', 8472)
    // Flows that the firewall tracks already live on, as on AWS, until they were idle for a while.
    await onNode(cloud, 'shop-server-1', 'sleep 1')
    await expectFailure(
      'connectivity,conformance',
      /✗ connectivity: .*open UDP 8472 \(VXLAN\).*✗ conformance: .*\[sig-network\]/s,
    )
  })

  test('fail etcd without a quorum', async () => {
    const kill = (node: string) => onNode(cloud, node, 'systemctl stop rke2-server; pkill -9 -x etcd; true')
    await Promise.all(['shop-server-2', 'shop-server-3'].map(kill))
    await expectFailure('etcd', /✗ etcd: quorum lost: \d of 3 voters healthy, 2 needed/)
  })

  test('are deleted in this state', async () => {
    const run = await cloud.act('teardown', cluster)
    expect([run.exitCode, run.log]).toEqual([0, expect.stringContaining('nothing is left')])
    expect(await machines(cloud)).toEqual({})
  })
})
