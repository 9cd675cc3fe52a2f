import { backups } from '../../features/backups/backup-permissions.ts'
import { bakedImages } from '../../features/machine-images/image-permissions.ts'
import { ownMachines } from '../../features/own-machines/hybrid-permissions.ts'
import { savedClusters } from '../../features/saves/save-permissions.ts'
import { balancers } from '../balancer/balancer-permissions.ts'
import { clusterBucket } from './bucket-permissions.ts'
import { keys } from './keys.ts'
import { kubernetesResources } from './kubernetes.ts'
import { holds, holdTags, sweepTags, userTagChanges } from './later-tags.ts'
import { machines } from './machines.ts'
import { groups, ownNetwork } from './network.ts'
import { roles } from './node-role.ts'
import { leases, nodes, outsideEc2 } from './nodes.ts'
import type { Permission } from './permission.ts'
import { restrictions } from './restrictions.ts'
import { apiAccess, sessions } from './sessions.ts'

/** Every permission that the actions need, and why. sts:GetCallerIdentity needs none, and sts:AssumeRoleWithWebIdentity needs a trust policy. */
export const permissions: readonly Permission[] = [
  ...machines,
  ...groups,
  ...ownNetwork,
  ...balancers,
  ...roles,
  ...nodes,
  ...sessions,
  ...apiAccess,
  ...sweepTags,
  ...holdTags,
  ...holds,
  ...backups,
  ...leases,
  ...outsideEc2,
  ...kubernetesResources,
  ...ownMachines,
  ...bakedImages,
  ...savedClusters,
  ...keys,
  ...clusterBucket,
  ...restrictions,
  ...userTagChanges,
]
