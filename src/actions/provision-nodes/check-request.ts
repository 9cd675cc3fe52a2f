import type { Context } from '../../context/context.ts'
import { protectedCluster } from '../../context/destroy.ts'
import { PULL_REQUEST_PREFIX } from '../../decisions/permissions/repository.ts'
import { readApplied } from '../../decisions/settings/applied-record.ts'
import { immutableFault } from '../../decisions/settings/desired-settings.ts'
import type { KnownSettings } from '../../decisions/settings/kept-settings.ts'
import { settingsError } from '../../decisions/settings/settings.ts'
import { clustersIn, NEVER } from '../../decisions/state/expiry.ts'
import { isTypoOf } from '../../decisions/values/did-you-mean.ts'
import { findInstances } from '../../platform/aws/instances.ts'
import { isByHand } from '../../platform/github/run-identity.ts'
import { UserError } from '../../runtime/errors.ts'
import { settingOf } from '../../runtime/next-step.ts'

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
export function assertRestoreUnfinished({ changes, log, spec }: Context): void {
  const message = `${spec.clusterName} was already restored from ${spec.restoreFrom}`
  if (readApplied(changes?.stored).isRestoring) {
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

/** @throws UserError if `teardown: always` would delete a protected cluster */
export function assertDeletionAllowed({ changes, spec }: Context): void {
  if (spec.teardown !== 'always') return
  if (spec.protect)
    throw new UserError(
      `${settingOf('protect', true)} keeps ${spec.clusterName}, but ${settingOf('teardown', 'always')} would delete it`,
      { code: 'protect-with-teardown', hint: 'Nothing was changed. Remove one of them.' },
    )
  if ((changes?.expiresAt ?? changes?.formerExpiry) === NEVER) throw protectedCluster(spec.clusterName)
}
