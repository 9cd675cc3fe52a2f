import { PutParameterCommand, paginateGetParametersByPath, type SSMClient } from '@aws-sdk/client-ssm'
import { type Lease, type LeaseText, leaseText } from '../../decisions/state/lease.ts'
import { names } from '../../decisions/state/names.ts'
import type { Tags } from '../../decisions/state/tags.ts'
import { UserError } from '../../runtime/errors.ts'
import { createParameter, deleteParameters } from './parameters.ts'

/** All leases of a cluster, the newest last. @throws UserError if one is not valid */
export async function readLeases(ssm: SSMClient, cluster: string): Promise<Lease[]> {
  const leases: Lease[] = []
  for await (const page of paginateGetParametersByPath({ client: ssm }, { Path: names.leases(cluster) }))
    for (const { Name = '', Value = '', LastModifiedDate } of page.Parameters ?? [])
      leases.push({
        number: Number(Name.slice(Name.lastIndexOf('/') + 1)),
        text: textOf(Name, Value),
        writtenAt: LastModifiedDate?.getTime() ?? 0,
      })
  return leases.toSorted((a, b) => a.number - b.number)
}

function textOf(name: string, value: string): LeaseText {
  try {
    return leaseText.parse(JSON.parse(value))
  } catch {
    throw new UserError(`the parameter ${name} does not contain a valid cluster lease`, {
      code: 'lease-invalid',
      hint: 'Check who wrote it, and delete it if no run is using the cluster.',
    })
  }
}

/** Creates a lease. Only one run can create the lease with a given number. @returns whether this run created it */
export const createLease = (
  ssm: SSMClient,
  cluster: string,
  { number, text, tags }: { number: number; text: LeaseText; tags: Tags },
): Promise<boolean> =>
  createParameter(ssm, {
    name: names.lease(cluster, number),
    type: 'String',
    value: JSON.stringify(text),
    description: 'Lease of an RKE2 cluster: the run that is using it',
    tags,
  })

/** Renews a lease, which extends it from now on. */
export async function renewLease(
  ssm: SSMClient,
  cluster: string,
  number: number,
  text: LeaseText,
): Promise<void> {
  await ssm.send(
    new PutParameterCommand({
      Name: names.lease(cluster, number),
      Type: 'String',
      Value: JSON.stringify(text),
      Overwrite: true,
    }),
  )
}

export const deleteLeases = (ssm: SSMClient, cluster: string, numbers: readonly number[]): Promise<void> =>
  deleteParameters(
    ssm,
    numbers.map((number) => names.lease(cluster, number)),
  )
