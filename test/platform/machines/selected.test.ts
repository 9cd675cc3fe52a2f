import { expect, test } from '@jest/globals'
import { provisionNodes } from '../../../src/actions/provision-nodes/provision-nodes.ts'
import { selectedContextOf } from '../../../src/actions/verify-ha/checks/probes/selected-nodes.ts'
import { runPhases } from '../../../src/context/phase.ts'
import { fakeCluster } from '../../simulator/fake-cluster.ts'

test('machines that other tools created: their roles and their load balancer are found', async () => {
  const { context, scripts } = await fakeCluster({ servers: 1, agents: 1 })
  await runPhases([provisionNodes], context)
  const ours = await context.nodes()
  const ids = [...ours.servers, ...ours.agents].map(({ instanceId }) => instanceId)
  // The tags have the opposite roles, and must be ignored.
  scripts['identify-node'] = ({ machine: { instanceId } }) => ({
    role: instanceId === ids[0] ? 'agent' : 'server',
    name: `ip-${ids.indexOf(instanceId)}`,
    version: 'v1.34.1+rke2r1',
  })
  const byTag = selectedContextOf(context, { ids: [], tags: ['rke2-action:cluster=pr-42'] })
  expect(byTag).toMatchObject({ cluster: 'rke2-action:cluster=pr-42', isForeign: true })
  const found = await byTag.nodes()
  expect(found).toMatchObject({
    servers: [{ name: 'ip-1', instanceId: ids[1], zone: expect.stringMatching(/^eu-/) }],
    agents: [{ name: 'ip-0', instanceId: ids[0], rke2Version: 'v1.34.1+rke2r1' }],
  })
  // Only a target of the load balancer has one.
  expect(await byTag.balancer()).toBeUndefined()
  scripts['identify-node'] = () => ({ role: 'server', name: 'ip-0', version: '' })
  const byId = selectedContextOf(context, { ids: ids.slice(0, 1), tags: [] })
  expect(await byId.balancer()).toMatchObject({
    dnsName: expect.stringContaining('elb'),
    isForApiOnly: false,
    targets: [{ port: 6443, instanceId: ids[0] }, { port: 9345 }],
  })
  const deleted = selectedContextOf(context, { ids: ['i-0123456789abcdef0'], tags: [] })
  await expect(deleted.nodes()).rejects.toFailWith('no-machines', 'i-0123456789abcdef0')
  const nobody = selectedContextOf(context, { ids: [], tags: ['team=none', 'a=b'] })
  await expect(nobody.nodes()).rejects.toFailWith('no-machines', 'team=none and a=b')
})
