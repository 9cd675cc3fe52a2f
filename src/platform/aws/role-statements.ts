import { GetRolePolicyCommand, type IAMClient, PutRolePolicyCommand } from '@aws-sdk/client-iam'
import * as z from 'zod'
import { NODE_POLICY } from './instance-profile.ts'

const policy = z.looseObject({ Statement: z.array(z.looseObject({ Sid: z.string().optional() })) })

/** Replaces the statements for one purpose in the policy of a cluster's role, and leaves the others as they are. */
export async function putStatements(
  iam: IAMClient,
  RoleName: string,
  purpose: string,
  statements: readonly object[],
): Promise<void> {
  const named = { RoleName, PolicyName: NODE_POLICY }
  const { PolicyDocument = '' } = await iam.send(new GetRolePolicyCommand(named))
  const before = policy.parse(JSON.parse(decodeURIComponent(PolicyDocument)))
  const Statement = [
    ...before.Statement.filter(({ Sid }) => !Sid?.startsWith(purpose)),
    ...statements.map((statement, at) => ({ Sid: `${purpose}${at}`, ...statement })),
  ]
  if (JSON.stringify(Statement) === JSON.stringify(before.Statement)) return
  await iam.send(
    new PutRolePolicyCommand({ ...named, PolicyDocument: JSON.stringify({ ...before, Statement }) }),
  )
}
