import { expect, test } from '@jest/globals'
import { withoutStartupTaints } from '../../../../../src/actions/verify-ha/checks/probes/startup-taints.ts'

const marks = (...taints: string[]) => ({ labels: ['a=b'], taints })

test('taints that controllers remove are not expected on a node that is ready, the others are', () => {
  const wanted = {
    servers: marks(
      'CriticalAddonsOnly=true:NoExecute',
      'node.cloudprovider.kubernetes.io/uninitialized=true:NoSchedule',
    ),
    agents: marks('node.cilium.io/agent-not-ready=true:NoExecute', 'gpu:NoSchedule'),
    groups: [
      {
        name: 'db',
        ...marks('ebs.csi.aws.com/agent-not-ready:NoExecute', 'example.com/cni=starts:NoSchedule'),
      },
    ],
  }
  expect(withoutStartupTaints(wanted, { agentNotReadyTaintKey: 'example.com/cni' })).toEqual({
    servers: marks('CriticalAddonsOnly=true:NoExecute'),
    agents: marks('gpu:NoSchedule'),
    groups: [{ name: 'db', ...marks() }],
  })
})
