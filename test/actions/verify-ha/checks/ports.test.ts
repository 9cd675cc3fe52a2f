import { expect, test } from '@jest/globals'
import { evaluatePorts, ports } from '../../../../src/actions/verify-ha/checks/ports.ts'
import { gatherFacts } from '../../../../src/actions/verify-ha/checks/probes/facts.ts'
import type { NodeProbe } from '../../../../src/actions/verify-ha/checks/probes/node-script.ts'
import { aNode } from './a-cluster.ts'
import { aContext, healthy } from './a-context.ts'

const answering = (role: 'server' | 'agent', index: number, blocked: NodeProbe['blocked'] = []) => ({
  node: aNode(role, index),
  answer: {
    blocked,
    listening: role === 'server' ? [2379, 2380, 6443, 9345, 10250] : [4244, 10250],
  } as unknown as NodeProbe,
})

test('a healthy cluster passes, and the evidence says where each port is', async () => {
  expect(await ports.run(gatherFacts(aContext(healthy)))).toMatchObject({
    status: 'pass',
    detail: 'TCP 2379, 2380, 6443, 9345, 10250 are open between the nodes that need them',
    evidence: expect.arrayContaining([
      'TCP 6443 (Kubernetes API): on pr-42-server-1 to pr-42-server-3',
      'TCP 10250 (kubelet): on pr-42-server-1 to pr-42-server-3, pr-42-agent-1 to pr-42-agent-3',
    ]),
  })
})

test('a closed port names both nodes, the port, what needs it, and the cause', () => {
  const blocked = [{ ports: [6443, 9345], why: 'no answer', to: ['pr-42-server-2'] }]
  const nodes = [answering('server', 1), answering('server', 2), answering('agent', 1, blocked)]
  expect(evaluatePorts(nodes)).toMatchObject({
    status: 'fail',
    code: 'ports-blocked',
    detail: 'pr-42-agent-1 → pr-42-server-2: TCP 6443 (Kubernetes API), 9345 (RKE2 supervisor), no answer',
    failures: [
      'pr-42-agent-1 → pr-42-server-2: TCP 6443 (Kubernetes API), no answer',
      'pr-42-agent-1 → pr-42-server-2: TCP 9345 (RKE2 supervisor), no answer',
    ],
    remedy: expect.stringMatching(/^Open TCP 6443, 9345 on pr-42-server-2 .*security groups/),
  })
})

test('a refused connection is a firewall if the other node listens, and nothing if it does not', () => {
  const blocked = [
    { ports: [4244, 10250], why: 'connection refused', to: ['pr-42-server-1', 'pr-42-agent-2'] },
  ]
  const one = answering('agent', 1, blocked)
  expect(evaluatePorts([answering('server', 1), one, answering('agent', 2)])).toMatchObject({
    status: 'fail',
    code: 'ports-blocked',
    detail: expect.stringMatching(
      /^pr-42-agent-1 → pr-42-server-1: TCP 10250 \(kubelet\), .*pr-42-agent-2: TCP 4244 \(Hubble\), 10250/,
    ),
    remedy: expect.stringMatching(/^A firewall on .* firewalld/),
  })
  const unused = [{ ports: [4244], why: 'connection refused', to: ['pr-42-server-1'] }]
  expect(evaluatePorts([answering('server', 1), answering('agent', 1, unused)]).status).toBe('pass')
})

test('what could not be measured has not passed', () => {
  const off = { node: aNode('agent', 2), reason: 'the machine is stopped' }
  const blocked = [{ ports: [10250], why: 'no answer', to: ['pr-42-agent-2'] }]
  expect(evaluatePorts([answering('server', 1, blocked), off])).toMatchObject({
    status: 'fail',
    code: 'no-answer',
    detail: expect.stringMatching(/ pr-42-agent-2$/),
  })
  const idle = {
    node: aNode('server', 1),
    answer: { blocked: [], listening: [10250] } as unknown as NodeProbe,
  }
  expect(evaluatePorts([idle, answering('agent', 1)])).toMatchObject({
    status: 'fail',
    code: 'not-listening',
    detail: expect.stringMatching(/ pr-42-server-1$/),
  })
  expect(evaluatePorts([answering('server', 1)]).status).toBe('skip')
})
