import { expect, test } from '@jest/globals'
import { parseAllDocuments } from 'yaml'
import { decide, policySchema } from '../../../local-cloud/src/simulated-aws/world/policy.ts'
import { balancerRequests } from '../../../src/decisions/balancer/balancer-policy.ts'
import { cloudProviderManifest } from '../../../src/decisions/node-config/cloud-provider.ts'
import { nodePolicy } from '../../../src/decisions/permissions/node-policy.ts'
import { manifestBatches } from '../../../src/settings/values/manifests.ts'
import { faultsOf } from '../read-all.ts'

const PLACE = { cluster: 'pr-42', region: 'eu-west-1', account: '123456789012', partition: 'aws' }

test('AWS’s cloud controller gets a manifest that RKE2 applies, with the cluster’s name', () => {
  const settings = { clusterName: 'pr-42', servers: 3 }
  expect(cloudProviderManifest({ ...settings, cloudProvider: 'none' })).toEqual({})
  const files = cloudProviderManifest({ ...settings, cloudProvider: 'aws' })
  expect(manifestBatches(files)).toHaveLength(1)
  const objects = Object.values(files).flatMap((text) =>
    [parseAllDocuments(text)].flat().map((one) => 'toJS' in one && one.toJS()),
  )
  expect(objects.map(({ kind }) => kind)).toEqual([
    'ServiceAccount',
    'ClusterRole',
    'ClusterRoleBinding',
    'ConfigMap',
    'Deployment',
  ])
  expect(objects[3]).toMatchObject({ data: { 'cloud.conf': '[Global]\nKubernetesClusterID=pr-42\n' } })
  // RKE2's own controller has the nodes and the usual port.
  const { args } = objects[4].spec.template.spec.containers[0]
  expect(args).toEqual(expect.arrayContaining(['--controllers=service-lb-controller', '--secure-port=0']))
})

/** The actions that nodes of pr-42 may use on load balancers of a cluster. */
const allowedFor = (cluster: string, cloudProvider: 'none' | 'aws') => {
  const policy = policySchema.parse(nodePolicy(PLACE, { cloudProvider }))
  return balancerRequests({ ...PLACE, cluster }).flatMap(({ actions, resources, context }) => {
    const keys = Object.fromEntries(
      Object.entries(context).map(([key, values]) => [key.toLowerCase(), [...values]]),
    )
    const [resource = ''] = resources
    return actions.filter((action) => decide([policy], { action, resource, keys }) === 'allowed')
  })
}

test('nodes may create load balancers for their own cluster, and only with cloud-provider: aws', () => {
  expect(allowedFor('pr-42', 'aws')).toEqual([
    'elasticloadbalancing:CreateLoadBalancer',
    'ec2:AuthorizeSecurityGroupIngress',
  ])
  expect(allowedFor('pr-43', 'aws')).toEqual([])
  expect(allowedFor('pr-42', 'none')).toEqual([])
})

test('an IAM role has room for the whole policy', () => {
  // IAM user guide, "IAM and AWS STS quotas": 10,240 characters for the inline policies of a role, without white space.
  const policy = nodePolicy({ ...PLACE, cluster: 'a'.repeat(27) }, { cloudProvider: 'aws', storage: 'ebs' })
  expect(policy.length).toBeLessThan(10_240)
})

test.each([
  [{ 'cloud-provider': 'aws', 'rke2-config': 'enable-servicelb: true' }, /would both serve Services/],
  [{ 'rke2-config': 'cloud-provider-name: aws' }, /line 1: .* use the input cloud-provider: aws/],
  [{ 'cloud-provider': 'aws', machines: 'own' }, /cloud-provider: aws is for EC2 instances/],
  [{ 'security-group-ids': 'sg-1' }, /"sg-1" is not a security group id/],
  [
    { 'security-group-ids': 'sg-0123456789abcdef0', 'create-vpc': 'true' },
    /create-vpc: can’t be combined with security-group-ids/,
  ],
])('refused: %j', (given, message) => {
  expect(faultsOf(given as never).join('\n')).toMatch(message)
})
