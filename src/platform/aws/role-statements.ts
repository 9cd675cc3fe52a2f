import { GetRolePolicyCommand, type IAMClient } from '@aws-sdk/client-iam'
import * as z from 'zod'
import { ignoreErrors } from './errors.ts'
import { NODE_POLICY } from './instance-profile.ts'

const policy = z.looseObject({ Statement: z.array(z.looseObject({ Sid: z.string().optional() })) })

export const parseStatements = (text: string) => policy.parse(JSON.parse(text)).Statement

/**
 * The statements in the policy of a cluster's role: none if the role or its policy does not exist.
 * @returns undefined if the caller may not read them
 */
export function fetchStatements(iam: IAMClient, RoleName: string) {
  const call = ignoreErrors(
    ['NoSuchEntity'],
    iam.send(new GetRolePolicyCommand({ RoleName, PolicyName: NODE_POLICY })),
  )
  return ignoreErrors(
    ['AccessDenied'],
    call.then((found) => (found ? parseStatements(decodeURIComponent(found.PolicyDocument ?? '')) : [])),
  )
}
