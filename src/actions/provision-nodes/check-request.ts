import type { Context, ResolvedContext } from '../../context/context.ts'
import { protectedCluster } from '../../context/destroy.ts'
import { PULL_REQUEST_PREFIX } from '../../decisions/permissions/repository.ts'
import { clustersIn, NEVER } from '../../decisions/state/expiry.ts'
import { isTypoOf } from '../../decisions/values/did-you-mean.ts'
import { findInstances } from '../../platform/aws/instances.ts'
import { isByHand } from '../../platform/github/run-identity.ts'
import { UserError } from '../../runtime/errors.ts'
import { settingOf } from '../../runtime/next-step.ts'
import { immutableFault } from '../../settings/resolve/desired-settings.ts'
import { readApplied } from '../../settings/stored/applied-record.ts'
import type { KnownSettings } from '../../settings/stored/kept-settings.ts'
import { settingsError } from '../../settings/table/settings.ts'

/**
 * Refuses to protect a cluster that is named like a pull request's and has no roles of its own. Only its
 * machines would show a sweep that no pull request has created it: see `isOfPullRequest`.
 */
export function assertProtectable({ protect, instanceProfile, clusterName }: Context['spec']): void {
  if (protect && instanceProfile && clusterName.startsWith(PULL_REQUEST_PREFIX))
    throw new UserError(
      `${clusterName} can’t be protected, because it uses instance-profile: without its machines, a sweep would take it for a pull request’s cluster, and delete its volumes and secrets`,
      {
        code: 'protect-with-profile',
        hint: `Nothing was changed. Use a name that does not start with ${PULL_REQUEST_PREFIX}, or leave protect out.`,
      },
    )
}

/** For a restore whose first server already has the backup's data. @throws UserError unless the run that restored it was interrupted */
export function assertRestoreUnfinished({ changes, log, spec }: ResolvedContext): void {
  const message = `${spec.clusterName} was already restored from ${spec.restoreFrom}`
  if (readApplied(changes.stored).isRestoring) {
    log.notice(`nothing is restored, because ${message}. This run finishes its start`)
    return
  }
  throw new UserError(`restore-from: ${message}, and a restore can only create a new cluster`, {
    code: 'cluster-exists',
    hint: 'Nothing was restored or changed. To use or repair the cluster with its current data, leave out restore-from. To restore again, choose another cluster-name.',
  })
}

/** @throws UserError if `balancer-address` has changed, because the servers' certificates contain it */
export async function assertSameAddress({ balancer, spec }: Context): Promise<void> {
  const host = (await balancer())?.host ?? spec.balancerAddress
  if (host !== spec.balancerAddress)
    throw settingsError([immutableFault('balancer-address', `${host} → ${spec.balancerAddress}`)])
}

const SIZES = ['servers', 'agents', 'node-groups', 'from', 'restore-from']

/** `up stagin --ttl 30d` would create a second cluster. @throws UserError for a likely typo outside of CI, unless the run gives a size */
export async function checkName(
  { aws, log, run, spec: { clusterName: name } }: Context,
  chosen: KnownSettings,
): Promise<void> {
  const meant = clustersIn(await findInstances(aws.ec2, {})).find((one) => isTypoOf(name, one.name))
  if (!meant) return
  const suggestion = `: did you mean "${meant.name}"?`
  const message = `there is no cluster ${name}, so this creates a new one${suggestion}`
  if (!isByHand(run) || SIZES.some((size) => size in chosen)) return log.warning(message)
  throw new UserError(`there is no cluster ${name}${suggestion}`, {
    code: 'cluster-name-typo',
    hint: `Nothing was created. To create ${name}, specify its size: ${settingOf('servers', 3)}.`,
  })
}

/** For `teardown: always`. @throws UserError if it would delete a protected cluster */
export function assertDeletionAllowed({ changes, spec }: ResolvedContext): void {
  if (spec.protect)
    throw new UserError(
      `${settingOf('protect', true)} keeps ${spec.clusterName}, but ${settingOf('teardown', 'always')} would delete it`,
      { code: 'protect-with-teardown', hint: 'Nothing was changed. Remove one of them.' },
    )
  if ((changes.expiresAt ?? changes.formerExpiry) === NEVER) throw protectedCluster(spec.clusterName)
}

/** @throws UserError if the run would leave a cluster on EC2 whose end nobody has chosen */
export function assertLifetimeChosen({ changes, spec: { clusterName } }: ResolvedContext): void {
  if (changes.lifetime !== 'ttl-required') return
  if (changes.view.isProtected)
    throw new UserError(`ttl is required to remove the protection of ${clusterName}`, {
      code: 'ttl-required',
      hint: `Nothing was changed. Add the time after which its machines and disks are deleted, such as ${settingOf('ttl', '30d')}.`,
    })
  throw new UserError(`ttl or protect is required, because ${clusterName} keeps running after this run`, {
    code: 'ttl-required',
    hint: `Nothing was ${changes.view.hasNodes ? 'changed' : 'created'}. Add the time after which its machines and disks are deleted, such as ${settingOf('ttl', '4h')} or ${settingOf('ttl', '30d')}. To keep it until you delete it, add ${settingOf('protect', true)}.`,
  })
}
