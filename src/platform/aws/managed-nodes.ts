import {
  type InstanceInformationStringFilter,
  paginateDescribeInstanceInformation,
  type SSMClient,
} from '@aws-sdk/client-ssm'
import { batches } from '../../runtime/batches.ts'
import { allPages } from './pages.ts'

// SSM's maximum page size.
const PAGE = 50

/** Which of these instances SSM reports as online. This may be 5 minutes old; only a command proves it. */
export async function onlineInstances(ssm: SSMClient, instanceIds: readonly string[]): Promise<Set<string>> {
  const known = await managedInstances(ssm, instanceIds)
  return new Set([...known].filter(([, { online }]) => online).map(([id]) => id))
}

/**
 * The instances that SSM lists, by id. A stopped instance is not listed until its agent reports again (DescribeInstanceInformation, API
 * reference).
 */
export async function managedInstances(
  ssm: SSMClient,
  instanceIds: readonly string[],
): Promise<Map<string, { online: boolean }>> {
  const describe = (Values: string[]) => describeManaged(ssm, [{ Key: 'InstanceIds', Values }])
  const found = (await Promise.all(batches(instanceIds, PAGE).map(describe))).flat()
  return new Map(
    found.map(({ InstanceId: id = '', PingStatus }) => [id, { online: PingStatus === 'Online' }]),
  )
}

export const describeManaged = (client: SSMClient, Filters: InstanceInformationStringFilter[]) =>
  allPages(
    paginateDescribeInstanceInformation({ client }, { Filters, MaxResults: PAGE }),
    'InstanceInformationList',
  )
