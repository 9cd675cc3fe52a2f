import { expect, test } from '@jest/globals'
import { cilium } from '../../../../../src/actions/verify-ha/checks/cilium.ts'
import { conformance } from '../../../../../src/actions/verify-ha/checks/conformance.ts'
import { connectivity } from '../../../../../src/actions/verify-ha/checks/connectivity.ts'
import { nodes } from '../../../../../src/actions/verify-ha/checks/nodes.ts'
import { selectedNodes } from '../../../../../src/actions/verify-ha/checks/probes/selected-nodes.ts'
import { verifyWith } from '../../../../../src/actions/verify-ha/verify-cluster.ts'
import type { ClusterNode } from '../../../../../src/decisions/state/nodes.ts'
import { createLog } from '../../../../../src/runtime/log.ts'
import type { Reply } from '../../../../simulator/nodes/running-nodes.ts'
import { aNode } from '../a-cluster.ts'
import { aContext, healthy } from '../a-context.ts'

/** As AWS describes it. */
const machine = (id: string, more: Partial<ClusterNode> = {}) =>
  aNode('agent', 0, { instanceId: id, name: `web (${id})`, privateIp: `10.0.0.${id.at(-1)}`, ...more })

const identities: Readonly<Record<string, object>> = {
  'i-1': { role: 'server', name: 'one', version: 'v1.35.4+rke2r1' },
  'i-2': { role: 'agent', name: 'two', version: 'v1.35.4+rke2r1' },
  'i-3': { role: '', name: '', version: '' },
}

function selected(machines: ClusterNode[], reply: Reply) {
  const warnings: string[] = []
  const log = createLog({ write: ({ message }) => warnings.push(message), mask: () => {} }, () => 0)
  const context = aContext(reply, { log })
  return { find: selectedNodes(context, async () => machines), warnings, context }
}

const answering: Reply = ({ name }, { instanceId }) =>
  name === 'identify-node'
    ? (identities[instanceId] ?? new Error('no answer'))
    : [{ address: '10.0.0.4', name: 'four', role: 'server' }]

test('each machine is queried once for its role; those without RKE2 are skipped', async () => {
  const { find, warnings, context } = selected(
    ['i-2', 'i-1', 'i-3'].map((id) => machine(id)),
    answering,
  )
  const found = await find()
  expect(found.servers).toMatchObject([{ instanceId: 'i-1', name: 'one', role: 'server' }])
  expect(found.agents).toMatchObject([{ instanceId: 'i-2', name: 'two', role: 'agent' }])
  expect(await find()).toEqual(found)
  expect(context.scripts).toEqual(['identify-node'])
  expect(warnings).toEqual(['web (i-3) is skipped because RKE2 is not installed on it'])
})

test('a stopped machine, and one that doesn’t answer, are found by their addresses in the API', async () => {
  const machines = [machine('i-1'), machine('i-4', { state: 'stopped' }), machine('i-5')]
  const { find, warnings } = selected(machines, answering)
  expect((await find()).servers).toMatchObject([
    { name: 'four', state: 'stopped', rke2Version: 'v1.35.4+rke2r1' },
    { name: 'one', state: 'running' },
  ])
  expect(warnings).toEqual(['web (i-5) is skipped because it does not respond and no node has its address'])
})

test('no node at all: says why', async () => {
  await expect(selected([machine('i-9')], answering).find()).rejects.toMatchObject({
    code: 'no-nodes',
    message: expect.stringMatching(/ 1 selected .*: web \(i-9\): .*no answer$/),
  })
  await expect(selected([machine('i-3')], answering).find()).rejects.toFailWith('no-nodes', 'web (i-3)')
})

const OPTIONS = {
  checks: [],
  profile: 'quick' as const,
  skipChecks: [],
  knownFailures: [],
  drills: [],
  settleTime: 0,
  longestWriteGap: 20,
}

test('with another network plugin the checks of Cilium are not applicable; agents need no role', async () => {
  const canal: Reply = (script, node) => {
    const answer = healthy(script, node) as { nodes: { roles: string[] }[]; cilium: object }
    if (script.name !== 'check-cluster') return answer
    const [servers, agents] = answer.nodes
    return {
      ...answer,
      nodes: [servers, { ...agents, roles: [] }],
      cilium: { ...answer.cilium, daemonset: null, operator: null },
    }
  }
  const checks = [nodes, cilium, connectivity, conformance]
  const verify = async (isForeign: boolean) => {
    const labelsAndTaints = {
      servers: { labels: [], taints: [] },
      agents: { labels: [], taints: [] },
      groups: [],
    }
    const { findings } = await verifyWith(aContext(canal, { isForeign, labelsAndTaints }), OPTIONS, checks)
    return Object.fromEntries(findings.map(({ name, status }) => [name, status]))
  }
  expect(await verify(true)).toEqual({
    nodes: 'pass',
    cilium: 'skip',
    // Without test pods, it has nothing to try.
    connectivity: 'fail',
    conformance: 'skip',
  })
  expect(await verify(false)).toMatchObject({ nodes: 'fail', cilium: 'fail' })
})
