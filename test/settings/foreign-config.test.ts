import { expect, test } from '@jest/globals'
import { clusterSpec } from '../../src/settings/table/spec.ts'

const NODES = 'nodes: [{role: control-plane}, {role: worker}]'

test.each([
  [`kind: Cluster\napiVersion: kind.x-k8s.io/v1alpha4\n${NODES}`, /for kind\..*coming-from-kind\.md$/],
  [`kind: Cluster\n${NODES}`, /for kind\./],
  ['kind: Simple\napiVersion: k3d.io/v1alpha5\nservers: 1', /for k3d\./],
  ['kind: Cluster\napiVersion: cluster.x-k8s.io/v1beta1\nspec: {}', /a manifest of the kind Cluster/],
])('the file of another program gets one fault, which names it: %j', (config, message) => {
  expect(clusterSpec({ 'cluster-name': 'shop' }, config)).toEqual({
    faults: [{ input: 'config', message: expect.stringMatching(message) }],
  })
})
