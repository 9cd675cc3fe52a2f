import { afterAll, beforeAll, expect, test } from '@jest/globals'
import { describeUpstream } from '../../local-cloud/test/contract/describe-upstream.ts'
import { findKubernetes } from '../../local-cloud/test/contract/upstream-kubernetes.ts'
import { closePort } from './close-port.ts'
import { type Cloud, startUpstreamCloud } from './cloud.ts'
import { machines, onNode } from './run-command.ts'

// With Kubernetes' own control plane. api-access.test.ts has a lost quorum, and columns/ all other faults.

const kubernetes = findKubernetes()
const cluster = { 'cluster-name': 'shop' }

describeUpstream('a server and two agents', () => {
  let cloud: Cloud
  beforeAll(async () => {
    cloud = await startUpstreamCloud(kubernetes)
  }, 60_000)
  afterAll(() => cloud?.stop())

  test('pass all checks', async () => {
    // Without WireGuard, pods meet on UDP 8472.
    const run = await cloud.act('cluster', {
      ...cluster,
      servers: '1',
      agents: '2',
      wireguard: 'false',
      'api-access': 'none',
    })
    expect([run.exitCode, run.log]).toEqual([0, expect.stringContaining('shop is healthy')])
    for (const check of ['connectivity', 'conformance']) expect(run.log).toContain(`✓ ${check}: `)
  })

  test('fail connectivity and conformance when a security group closes the pod network', async () => {
    await closePort(cloud, 'shop', 8472)
    // Flows that the firewall tracks already live on, as on AWS, until they were idle for a while.
    await onNode(cloud, 'shop-server-1', 'sleep 1')
    const checks = 'connectivity,conformance'
    const run = await cloud.act('verify-ha', { ...cluster, checks, 'settle-time': '0s' })
    expect([run.exitCode, run.outputs['verdict']]).toEqual([1, 'fail'])
    expect(run.log).toMatch(/✗ connectivity: .*open UDP 8472 \(VXLAN\)/)
    expect(run.log).toMatch(/✗ conformance: .*\[sig-network\]/s)
  })

  test('are deleted in this state', async () => {
    const run = await cloud.act('teardown', cluster)
    expect([run.exitCode, run.log]).toEqual([0, expect.stringContaining('nothing is left')])
    expect(await machines(cloud)).toEqual({})
  })
})
