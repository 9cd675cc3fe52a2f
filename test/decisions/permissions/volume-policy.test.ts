import { expect, test } from '@jest/globals'
import { decide, policySchema } from '../../../local-cloud/src/simulated-aws/world/policy.ts'
import { nodePolicy } from '../../../src/decisions/permissions/node-policy.ts'
import { volumeRequests } from '../../../src/decisions/permissions/volume-policy.ts'

const PLACE = { cluster: 'pr-42', region: 'eu-west-1', account: '123456789012', partition: 'aws' }

/** The actions that nodes of pr-42 may use on volumes and machines of a cluster. */
const allowedFor = (cluster: string, storage?: 'ebs') => {
  const policy = policySchema.parse(nodePolicy(PLACE, storage ? { storage } : {}))
  const requests = volumeRequests({ ...PLACE, cluster }).flatMap(({ actions, resources, context }) => {
    const keys = Object.fromEntries(
      Object.entries(context).map(([key, values]) => [key.toLowerCase(), [...values]]),
    )
    return actions.flatMap((action) => resources.map((resource) => ({ action, resource, keys })))
  })
  return requests.filter((request) => decide([policy], request) === 'allowed').map(({ action }) => action)
}

test('nodes may use EBS volumes of their own cluster, and only with storage: ebs', () => {
  expect(new Set(allowedFor('pr-42', 'ebs'))).toEqual(
    new Set(['ec2:CreateVolume', 'ec2:AttachVolume', 'ec2:DetachVolume']),
  )
  expect(allowedFor('pr-43', 'ebs')).toEqual([])
  expect(allowedFor('pr-42')).toEqual([])
})
