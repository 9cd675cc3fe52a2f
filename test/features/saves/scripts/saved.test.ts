import { expect, test } from '@jest/globals'
import { awaitResumed, findBelongings } from '../../../../src/features/saves/save-scripts.ts'
import { createServer } from '../../../platform/nodes/scripts/serving-machine.ts'

const [BEFORE, SAVED, AFTER] = ['01', '02', '03'].map((day) => `2026-01-${day}T00:00:00Z`)

const node = (name: string, lastHeartbeatTime = BEFORE) => ({
  metadata: { name },
  status: { conditions: [{ type: 'Ready', status: 'True', lastHeartbeatTime }] },
})
const pod = (name: string, status: string, startedAt = BEFORE) => ({
  metadata: { name, namespace: 'shop', uid: name },
  spec: { containers: [{ image: name }] },
  status: {
    conditions: [{ type: 'Ready', status }],
    containerStatuses: [{ name: 'app', state: { running: { startedAt } } }],
  },
})

function server() {
  const { run, writeState } = createServer({
    kubectl: `cat "$FAKE/$(basename "\${*: -1}")" 2>/dev/null || echo '{"items":[]}'`,
  })
  return (script: Parameters<typeof run>[0], objects: Record<string, object[]>) => {
    for (const [kind, items] of Object.entries(objects)) writeState(kind, JSON.stringify({ items }))
    return run(script).answer
  }
}

test('finds what is not on the disks of the nodes', () => {
  const volume = (name: string, spec: object) => ({ metadata: { name }, spec })
  const service = (name: string, at: object) => ({
    metadata: { name },
    status: { loadBalancer: { ingress: [at] } },
  })
  const found = server()(findBelongings(['a', 'b']), {
    nodes: [node('a'), node('stranger')],
    pods: [pod('aws-load-balancer-controller', 'True'), pod('broken', 'False')],
    persistentvolumes: [
      volume('local', { hostPath: {} }),
      volume('ebs', { csi: { driver: 'ebs.csi.aws.com' } }),
      volume('nfs', { nfs: {} }),
    ],
    services: [
      service('nlb', { hostname: 'a.elb.eu-west-1.amazonaws.com' }),
      service('node', { ip: '10.0.0.4' }),
    ],
  })
  expect(found).toEqual({
    ebsVolumes: ['ebs'],
    otherVolumes: ['nfs'],
    balancers: ['nlb'],
    controllers: ['shop/aws-load-balancer-controller'],
    otherNodes: ['stranger'],
    unreadyNodes: ['b'],
    unreadyPods: ['shop/broken'],
  })
})

test('a Ready from before the save does not count, and a pod that was broken then is not waited for', () => {
  const run = server()
  run(findBelongings(['a']), { nodes: [node('a')], pods: [pod('web', 'True'), pod('broken', 'False')] })
  const wait = awaitResumed({ names: ['a'], since: Date.parse(SAVED) / 1000, withinSeconds: 0 })
  expect(run(wait, {})).toEqual({ missing: 'a has sent no new heartbeat' })
  expect(run(wait, { nodes: [node('a', AFTER)] })).toEqual({ missing: 'shop/web has not started again' })
  expect(run(wait, { pods: [pod('web', 'False', AFTER)] })).toEqual({
    missing: expect.stringMatching(/^web /),
  })
  expect(run(wait, { pods: [pod('web', 'True', AFTER), pod('broken', 'False')] })).toEqual({ missing: '' })
})
