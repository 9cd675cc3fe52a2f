import { assertOwner } from '../../context/assert-owner.ts'
import { openAccount } from '../../context/open-context.ts'
import { clustersIn } from '../../decisions/state/expiry.ts'
import { impendingExpiry } from '../../decisions/state/kubeconfig.ts'
import { didYouMean } from '../../decisions/values/did-you-mean.ts'
import { exportAccess, writeKubeconfig } from '../../operations/api-access.ts'
import { assertSameCluster } from '../../phases/assert-same-cluster.ts'
import type { AwsClients } from '../../platform/aws/clients.ts'
import { findInstances } from '../../platform/aws/instances.ts'
import type { ActionIo } from '../../runtime/define-action.ts'
import { UserError } from '../../runtime/errors.ts'
import { step } from '../../runtime/next-step.ts'
import type { Settings } from '../../settings/table/settings.ts'

export async function runKubeconfig(
  inputs: Pick<Settings, 'cluster-name' | 'cluster-owner' | 'aws-region' | 'api-access'>,
  io: ActionIo<'kubeconfig-path'>,
): Promise<void> {
  const { 'cluster-name': clusterName, 'aws-region': region, 'api-access': apiAccess } = inputs
  const spec = { clusterName, clusterOwner: inputs['cluster-owner'], apiAccess }
  const access = { ...openAccount(region, io), spec, env: io.env }
  await assertOwner(access)
  await assertSameCluster(access.aws, clusterName, io)
  const file = await writeKubeconfig(access, io)
  if (!file) {
    const message = `${clusterName} has no kubeconfig in ${access.aws.region}${await suggestCluster(access.aws, clusterName)}`
    throw new UserError(message, {
      code: 'kubeconfig-missing',
      hint: 'Check cluster-name and aws-region. A cluster has a kubeconfig as soon as its first server is up.',
    })
  }
  const endsAt = impendingExpiry(file.api, io.clock.now())
  if (endsAt)
    io.log.warning(
      `The certificate in the kubeconfig of ${clusterName} is valid until ${new Date(endsAt).toISOString().slice(0, 10)}. To renew it, run ${step('upgrade', { restart: true })}.`,
    )
  await exportAccess(access, file, { ...io, log: io.log.scoped('api-access') })
}

/** `: did you mean "staging"?`, or empty. Also empty if the role may not list machines. */
async function suggestCluster({ ec2 }: AwsClients, cluster: string): Promise<string> {
  const names = clustersIn(await findInstances(ec2, {}).catch(() => [])).map(({ name }) => name)
  return names.includes(cluster) ? '' : didYouMean(cluster, names)
}
