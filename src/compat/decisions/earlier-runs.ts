import { on, remove } from '../../decisions/permissions/permission.ts'

/**
 * A workflow may be pinned to release c687163b or earlier. That takes a role out of its instance profile even if there is no profile, as on own
 * machines, and then IAM checks the name without a path. So this one action is allowed on names that end in a region, as ours do.
 */
export const pinnedPermissions = ['east', 'west', 'north', 'south', 'central']
  .flatMap((end) => [`rke2-*-*-*${end}-?`, `rke2-*-*${end}?-a`])
  .flatMap((name) =>
    on(`iam::*:instance-profile/${name}`, remove, 'for earlier releases', [
      'iam:RemoveRoleFromInstanceProfile',
    ]),
  )

/** How release 4597c52 named every user outside of CI, in leases and tags. */
export const ANYBODY = 'by hand'
