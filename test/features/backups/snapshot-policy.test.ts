import { expect, test } from '@jest/globals'
import { decide, policySchema } from '../../../local-cloud/src/simulated-aws/world/policy.ts'
import { nodePolicy, nodeRights } from '../../../src/decisions/permissions/node-policy.ts'
import { snapshotRequests } from '../../../src/decisions/permissions/snapshot-policy.ts'
import { clusterSpec, validateSettings } from '../../../src/settings/table/spec.ts'

const PLACE = { cluster: 'pr-42', region: 'eu-west-1', account: '123456789012', partition: 'aws' }

const allowedIn = (rke2ServerConfig: object, bucket: string, folder = '') => {
  const policy = policySchema.parse(nodePolicy(PLACE, { rke2ServerConfig } as never))
  return snapshotRequests({ bucket, folder }, 'aws').flatMap(({ actions, resources: [resource = ''] }) =>
    actions.filter((action) => decide([policy], { action, resource, keys: {} }) === 'allowed'),
  )
}
const ALL = ['s3:ListBucket', 's3:AbortMultipartUpload', 's3:DeleteObject', 's3:GetObject', 's3:PutObject']

test('nodes may use the bucket for snapshots, in its folder only', () => {
  const shop = { 'etcd-s3': true, 'etcd-s3-bucket': 'shop' }
  expect(allowedIn(shop, 'shop')).toEqual(ALL)
  expect(allowedIn(shop, 'other')).toEqual([])
  expect(allowedIn({}, 'shop')).toEqual([])
  const inFolder = { ...shop, 'etcd-s3-folder': '/pr-42/' }
  expect(allowedIn(inFolder, 'shop', 'pr-42')).toEqual(ALL)
  expect(allowedIn(inFolder, 'shop', 'pr-43')).toEqual(['s3:ListBucket'])
})

test('the log says what the role allows', () => {
  const given = clusterSpec({ 'cluster-name': 'x', 'rke2-server-config': { 'etcd-s3-bucket': 'shop' } })
  if (!('spec' in given)) throw new Error('no spec')
  expect(nodeRights(given.spec)).toBe(
    'the SSM agent and this cluster’s parameters, snapshots in the bucket shop only',
  )
})

test('images in Amazon ECR are allowed for a credential provider in the image', () => {
  const kubelet = { 'image-credential-provider-config': '/etc/ecr.yaml' }
  const policy = policySchema.parse(nodePolicy(PLACE, { rke2Config: kubelet }))
  const pull = {
    action: 'ecr:BatchGetImage',
    resource: 'arn:aws:ecr:eu-west-1:123456789012:repository/app',
    keys: {},
  }
  expect(decide([policy], pull)).toBe('allowed')
  expect(decide([policySchema.parse(nodePolicy(PLACE))], pull)).toBe('not allowed')
})

const HOST = '123456789012.dkr.ecr.eu-west-1.amazonaws.com'

test.each([
  [{ 'etcd-s3': true }, '', /"etcd-s3" needs a bucket\. Set etcd-s3-bucket/],
  [
    { 'etcd-s3-bucket': 'b', 'etcd-s3-endpoint': 'minio.example:9000' },
    '',
    /name it in etcd-s3-config-secret/,
  ],
  [{ 'etcd-s3-bucket': 'b', 'etcd-s3-endpoint': 's3.eu-west-1.amazonaws.com' }, '', undefined],
  [{ 'etcd-s3': true, 'etcd-s3-config-secret': 's3' }, '', undefined],
  [{ 'system-default-registry': HOST }, '', /needs a login\. In registries, add configs/],
  [
    { 'system-default-registry': HOST },
    `configs: {${HOST}: {auth: {username: AWS, password: x}}}`,
    undefined,
  ],
  [{}, `mirrors: {docker.io: {endpoint: ["https://${HOST}"]}}`, /needs a login\. In registries, add configs/],
])('settings for which nothing logs in: %j %s', (file, registries, fault) => {
  const given = { image: 'ubuntu-24.04', 'rke2-server-config': file, registries }
  const messages = validateSettings(given).faults.map(({ message }) => message)
  expect(messages).toEqual(fault ? [expect.stringMatching(fault)] : [])
  expect(
    validateSettings({ ...given, machines: 'own' }).faults.filter(({ message }) =>
      /login|Secret/.test(message),
    ),
  ).toEqual([])
})
