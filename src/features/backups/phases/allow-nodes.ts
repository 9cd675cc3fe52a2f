import type { Context } from '../../../context/context.ts'
import { retryUntilVisible } from '../../../context/retry-until-visible.ts'
import { names } from '../../../decisions/state/names.ts'
import { callerIdentity } from '../../../platform/aws/identity.ts'
import { putStatements } from '../../../platform/aws/role-statements.ts'

/** Sets what the role of the servers, or another role of the cluster, may do for one purpose. A role of the user's own is not changed. */
export async function allowNodes(
  context: Context,
  purpose: 'Backup' | 'Settings',
  statements: (partition: string) => readonly object[],
  role = names.role(context.spec.clusterName, context.aws.region),
): Promise<void> {
  const { aws, spec } = context
  if (spec.instanceProfile) return
  const { partition } = await callerIdentity(aws.sts)
  await retryUntilVisible(context, role, () => putStatements(aws.iam, role, purpose, statements(partition)))
}
