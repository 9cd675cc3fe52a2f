import { EC2Client } from '@aws-sdk/client-ec2'
import { expect, test } from '@jest/globals'
import { tagResources } from '../../../src/platform/aws/leftovers.ts'
import { deleteEndpoints } from '../../../src/platform/aws/network-leftovers.ts'
import { answering } from './model/answering.ts'

const ec2 = (answer) => answering(new EC2Client({ region: 'eu-west-1' }), answer)

test('a resource that no longer exists does not keep the others from getting a tag', async () => {
  const tagged: string[] = []
  const client = ec2((_, { Resources }) => {
    if (Resources.includes('vpce-1'))
      throw Object.assign(new Error('no'), { name: 'InvalidVpcEndpointId.NotFound' })
    tagged.push(...Resources)
    return {}
  })
  await tagResources(client, ['vpce-1', 'i-2'], { team: 'shop' })
  expect(tagged).toEqual(['i-2'])
})

test('an endpoint that EC2 refuses to delete is an error, although the call succeeds', async () => {
  const client = ec2(() => ({
    VpcEndpoints: ['vpce-1', 'vpce-2'].map((VpcEndpointId) => ({ VpcEndpointId, State: 'available' })),
    Unsuccessful: [
      { ResourceId: 'vpce-1', Error: { Code: 'InvalidVpcEndpoint.NotFound' } },
      { ResourceId: 'vpce-2', Error: { Code: 'InvalidState', Message: 'busy' } },
    ],
  }))
  await expect(deleteEndpoints(client, ['vpce-1', 'vpce-2'])).rejects.toThrow(/^vpce-2: busy$/)
})
