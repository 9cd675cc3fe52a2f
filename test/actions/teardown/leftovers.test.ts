import { expect, test } from '@jest/globals'
import { otherRuns } from '../../../src/actions/teardown/cluster-owner.ts'
import { viewOf } from '../../../src/decisions/state/cluster-view.ts'
import { tagKeys } from '../../../src/decisions/state/tags.ts'
import { matchesSearch } from '../../../src/platform/aws/leftover.ts'

const run = { id: '7-1', repository: 'acme/shop' }
const by = (id: string) => ({ tags: { [tagKeys.run]: id, [tagKeys.repository]: run.repository } })

test.each([
  ['this run has taken over', [by('6-1'), by('7-1')], 0],
  ['another run created, with a resource that names none', [by('6-1'), { tags: {} }], 1],
])('the other owners of a cluster that %s', (_, resources, count) => {
  expect(otherRuns(viewOf('shop', [{ kind: { name: 'any' }, resources }]), run)).toHaveLength(count)
})

const OF_SHOP = 'kubernetes.io/cluster/shop'

test.each([
  ['that Kubernetes only shares', { [OF_SHOP]: 'shared' }],
  ['of CloudFormation or EKS', { [OF_SHOP]: 'owned', 'aws:eks:cluster-name': 'shop' }],
  ['of another of our clusters', { [OF_SHOP]: 'owned', [tagKeys.cluster]: 'shop-2' }],
])('a resource %s is not deleted with the cluster', (_, tags) => {
  expect(matchesSearch(tags, { cluster: 'shop', fromKubernetes: true })).toBe(false)
})
