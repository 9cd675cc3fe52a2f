import type { EtcdMember } from '../decisions/machines/join-plan.ts'
import { type AgeLimit, isPastLimit } from '../decisions/state/age-limit.ts'
import type { ClusterView } from '../decisions/state/cluster-view.ts'
import { reasonToKeep } from '../decisions/state/expiry.ts'
import { isSameRun } from '../decisions/state/lease.ts'
import { type ClusterNode, idsOf, nodeOfMember } from '../decisions/state/nodes.ts'
import { timeIn } from '../decisions/state/read-time.ts'
import { latestTime, NOBODY, tagKeys, timeTag } from '../decisions/state/tags.ts'
import { type S3Location, s3Url } from '../decisions/values/s3-url.ts'
import { installBackup, saveSnapshotScript } from '../features/backups/backup-scripts.ts'
import { restoreSnapshot } from '../features/backups/restore-scripts.ts'
import { userArchives } from '../features/container-images/image-lists.ts'
import { isArchiveOf } from '../features/container-images/loaded-images.ts'
import { leaveEtcd } from '../features/drain/drain-scripts.ts'
import { forgetMachine, importImages } from '../features/machine-images/bake-scripts.ts'
import { type BakedImage, decideImage, orphans } from '../features/machine-images/baked-image.ts'
import { deleteImage, deleteSnapshot, type ImageSnapshot } from '../features/machine-images/baked-images.ts'
import { restoreMachine } from '../features/own-machines/machine-scripts.ts'
import { dropData, resetMembers } from '../features/recover/recovery-scripts.ts'
import { decideSave, hasFailed, type Save } from '../features/saves/saved-cluster.ts'
import { deleteSave, hasToken } from '../features/saves/saves.ts'
import type { AwsClients } from '../platform/aws/clients.ts'
import { deleteClusterBucket, type ListedBucket } from '../platform/aws/cluster-bucket.ts'
import { findOrigin } from '../platform/aws/cluster-origin.ts'
import { terminateInstances } from '../platform/aws/instances.ts'
import { deleteVolume } from '../platform/aws/leftovers.ts'
import type { RegionScan } from '../platform/aws/region-scan.ts'
import { deleteObject } from '../platform/aws/s3.ts'
import { surveyCluster } from '../platform/aws/survey.ts'
import { isByHand } from '../platform/github/run-identity.ts'
import { sourceOf } from '../platform/machines/find-machines.ts'
import { moveExpiry } from '../platform/nodes/move-expiry.ts'
import { removeMember } from '../platform/nodes/scripts.ts'
import { firstLineOf, UserError } from '../runtime/errors.ts'
import { step } from '../runtime/next-step.ts'
import type { Context, ResolvedContext } from './context.ts'
import { needingOnlyEc2 } from './needing-only-ec2.ts'
import { fetchFirstTags } from './ownership.ts'

// Everything that can destroy a user's data goes through this file: bin/lint-imports.mjs lets no other file import those calls.
// Each function first checks that there is a reason, and then makes the call or hands it to its caller.

/** Why something may be destroyed. A default or omitted input never justifies that. */
export type Reason =
  /** `by` is the command or setting with which the user asked for it. */
  | { readonly because: 'named'; readonly by: string }
  /** This very invocation created it. */
  | { readonly because: 'created' }
  | { readonly because: 'expired' }
  /** A pull request's cluster is past the age limit of its stack. This overrules the protection, which a pull request can set itself. */
  | { readonly because: 'too old'; readonly limit: AgeLimit }

/** The cluster stays, as it is protected, belongs to another run, or has not expired after all. */
export class ClusterKeptError extends UserError {}

type DestroyContext = Pick<Context, 'aws' | 'clock' | 'log' | 'signal'> & {
  readonly scan?: RegionScan | undefined
}

/** The calls that destroy machines, disks and the cluster's bucket. Only the functions below hand them out. */
export type Permit = ReturnType<typeof permitOf>

const permitOf = (context: DestroyContext, reason: Reason) => ({
  reason,
  terminate: (ids: readonly string[]) =>
    terminateInstances(context.aws.ec2, ids, reason.because === 'too old'),
  deleteVolume: (id: string) => deleteVolume(context.aws.ec2, id),
  deleteBucket: (cluster: string) => deleteClusterBucket(context, cluster, reason.because === 'too old'),
  deleteUserArchives: (cluster: string) => deleteUserArchives(context, cluster),
  uninstall: restoreMachine,
  leaveEtcd,
})

/**
 * Allows the deletion of a whole cluster. Reads its tags now: they may have changed since the caller decided.
 * @param protect false if the user has lifted the protection
 * @throws ClusterKeptError
 */
export async function permitDeletion(
  context: DestroyContext & {
    readonly cluster: string
    readonly reason: Reason
    readonly protect?: boolean | undefined
    readonly run?: Context['run']
  },
): Promise<Permit> {
  const { cluster, reason, clock, protect } = context
  if (reason.because === 'too old') {
    const origin = await findOrigin(context.aws, cluster)
    if (isPastLimit(origin, reason.limit, clock.now())) return permitOf(context, reason)
    throw new ClusterKeptError('it was just created again', { code: 'cluster-recreated' })
  }
  // Somebody may just have put a hold on any resource of an expired cluster.
  const aws = reason.because === 'expired' ? context.aws : needingOnlyEc2(context)
  const view = await fetchView({ ...context, aws }, cluster)
  const { isProtected, disagreement } = view
  if (disagreement) context.log.info(`${cluster}: ${disagreement}`)
  if (protect ?? isProtected) throw protectedCluster(cluster)
  const kept = reason.because === 'expired' && reasonToKeep(view, clock.now())
  if (kept) throw new ClusterKeptError(`its tags were just changed: ${kept}`, { code: 'expiry-extended' })
  if (reason.because === 'created' && !(await isCreatedByRun(context, view)))
    throw new ClusterKeptError('another run has created it or taken it over', { code: 'cluster-preexisting' })
  return permitOf(context, reason)
}

/**
 * Whether this run created the cluster. The join token's tag `started-by` says so. If the token is missing or can't be read, the answer is
 * yes: the caller has seen this run create it, and machines must not keep running because of a failed read.
 */
async function isCreatedByRun(
  { aws, run }: DestroyContext & { run?: Context['run'] },
  { name: cluster, token: tags = {} }: ClusterView,
): Promise<boolean> {
  if (!run) return false
  const { [tagKeys.startedBy]: startedBy = run.id } = tags
  if (startedBy !== NOBODY) return isSameRun({ ...run, run: startedBy }, { ...run, run: run.id })
  // The tag is reset when a run continues a working cluster, which may have been a later step of this very run. Then the tag `run` decides,
  // except on the command line, where all runs have the same id.
  if (isByHand(run) || tags[tagKeys.run] !== run.id) return false
  return (await fetchFirstTags(aws, cluster))[tagKeys.run] === run.id
}

/** Every resource is tagged with the expiry, so a service that fails is ignored if another one shows it. @throws the first failure otherwise */
async function fetchView({ aws, scan }: DestroyContext, cluster: string): Promise<ClusterView> {
  const { view, failures } = await surveyCluster(aws, cluster, { scan })
  if (failures.length && timeIn(view.expiry) === undefined) throw failures[0]
  return view
}

export const protectedCluster = (cluster: string): UserError =>
  new ClusterKeptError(`${cluster} is protected, so it can’t be deleted`, {
    code: 'cluster-protected',
    hint: `To remove the protection, run ${step('cluster', { protect: false, ttl: '30d' })}. To delete ${cluster} with all of its data, run ${step('teardown', { protect: false })}.`,
  })

/** The changed settings that the user has ordered for a machine, and that only a new one can have. */
export const settingsToReplaceFor = ({ changes }: ResolvedContext, node: ClusterNode): string[] =>
  sourceOf(node).isDisposable
    ? (changes.outdated.get(node.instanceId) ?? []).filter(
        (name) => name !== 'registries' && changes.ordered.includes(name),
      )
    : []

/**
 * Why a node may be removed: the user has set the number of nodes of its role, in this run or in one that was interrupted, or has ordered
 * a setting that needs a new machine.
 */
export function reasonToRemove(context: ResolvedContext, node: ClusterNode): Reason | undefined {
  const { chosen, reverted } = context.changes
  const sizes = node.role === 'server' ? ['servers'] : ['agents', 'node-groups']
  const size = sizes.find((name) => name in chosen && !reverted.includes(name))
  const by = node.leaving ? 'an earlier run' : (size ?? settingsToReplaceFor(context, node)[0])
  return by === undefined ? undefined : { because: 'named', by }
}

/** Allows the removal of a node. `protect` keeps the cluster and its data, and not each of its machines. @throws Error without a reason */
export function permitRemoval(context: ResolvedContext, node: ClusterNode): Permit {
  const reason = reasonToRemove(context, node)
  if (!reason) throw new Error(`nobody has asked to remove ${node.name}`)
  return permitOf(context, reason)
}

/** Terminates the given machines, if this invocation launched them. @returns the terminated ones */
export async function terminateLaunched(
  { aws }: DestroyContext,
  nodes: readonly ClusterNode[],
  launched: readonly string[],
): Promise<ClusterNode[]> {
  const own = nodes.filter(({ instanceId }) => launched.includes(instanceId))
  await terminateInstances(aws.ec2, idsOf(own))
  return own
}

/**
 * Deletes archives of container images that a cluster has uploaded, and that a newer build has replaced or that go with the cluster.
 * Only warns about one that stays.
 * @returns the keys of those that are deleted
 */
export async function deleteImageArchives(
  context: DestroyContext,
  cluster: string,
  archives: readonly S3Location[],
): Promise<string[]> {
  const deleted: string[] = []
  for (const archive of archives.filter((one) => isArchiveOf(cluster, one)))
    await deleteObject(context, archive).then(
      () => deleted.push(archive.key),
      (error: unknown) =>
        context.log.warning(
          `${s3Url(archive)} is no longer needed, but could not be deleted: ${firstLineOf(error)}`,
        ),
    )
  return deleted
}

/** Deletes a bucket with all that it has. @throws Error unless it has a pull request's name, and is past the limit */
export async function deleteOldBucket(
  context: DestroyContext & { readonly limit: AgeLimit },
  { cluster, createdAt }: ListedBucket,
): Promise<void> {
  if (!isPastLimit({ cluster, createdAt, boundaries: [], profiles: [] }, context.limit, context.clock.now()))
    throw new Error(`the bucket of ${cluster} is not too old`)
  await deleteClusterBucket(context, cluster, true)
}

/** @returns whether all are deleted */
async function deleteUserArchives(context: DestroyContext, cluster: string): Promise<boolean> {
  const archives = await userArchives.read(context.aws.ssm, cluster).catch(() => undefined)
  if (archives) {
    const deleted = await deleteImageArchives(context, cluster, archives)
    return deleted.length === archives.filter((one) => isArchiveOf(cluster, one)).length
  }
  context.log.warning(
    `the archives in rke2-images/${cluster}/ of images-bucket were not deleted, because they could not be listed. The role needs policies/images-bucket.json`,
  )
  return false
}

/** @returns whether its snapshots are deleted too @throws Error if something needs the image */
export function deleteUnneededImage(
  { ec2 }: AwsClients,
  image: BakedImage,
  surroundings: Parameters<typeof decideImage>[1],
): Promise<boolean> {
  const { decision, why } = decideImage(image, surroundings)
  if (decision === 'keep') throw new Error(`${image.id} may not be deleted: ${why}`)
  return deleteImage(ec2, image)
}

/** @returns whether its snapshots are deleted too @throws Error unless the save is named, expired, replaced or incomplete */
export function deleteUnneededSave(
  aws: AwsClients,
  save: Save,
  surroundings: Parameters<typeof decideSave>[1],
): Promise<boolean> {
  const { decision, why } = decideSave(save, surroundings)
  if (decision === 'keep') throw new Error(`${save.id} may not be deleted: ${why}`)
  return deleteSave(aws, save)
}

/** @throws Error if one of the images has the snapshot, or EC2 may not show that yet */
export function deleteOrphan(
  { ec2 }: AwsClients,
  snapshot: ImageSnapshot,
  { images, now }: { images: Parameters<typeof orphans>[1]; now: number },
): Promise<boolean> {
  if (!orphans([snapshot], images, now).length) throw new Error(`${snapshot.id} may belong to an image`)
  return deleteSnapshot(ec2, snapshot.id)
}

/** Deletes a save whose images are no longer being made, if one has failed or its token is missing. No copy could start from it. */
export async function deleteSaveIfFailed(aws: AwsClients, save: Save): Promise<void> {
  if (save.images.some(hasFailed) || !(await hasToken(aws, save))) await deleteSave(aws, save)
}

/** The script that makes a server take backups. It deletes only those beyond the cluster's `backup-keep`. */
export const permitBackups = ({ spec }: Context, config: Omit<Parameters<typeof installBackup>[0], 'keep'>) =>
  installBackup({ ...config, keep: spec.backupKeep })

/** The script that saves a snapshot of etcd, and deletes earlier ones of that name. @throws Error unless only we use the name */
export function permitSnapshot(name: string) {
  if (!/^(rke2-action-drill|v\d.*-before-upgrade)$/.test(name))
    throw new Error(`snapshots named ${name} may be the user's`)
  return saveSnapshotScript(name)
}

/** The script that restores a snapshot, and discards the data of an earlier attempt. @throws Error unless the user has named a backup */
export function permitRestore({ spec }: Context) {
  if (!spec.restoreFrom) throw new Error(`nobody has asked to restore ${spec.clusterName}`)
  return restoreSnapshot
}

/** The scripts that wipe a machine for its image. @throws Error if it is the user's own, or its cluster has ever started */
export function permitBaking({ changes }: ResolvedContext, machine: ClusterNode) {
  if (!sourceOf(machine).isDisposable || changes.progress !== 'new')
    throw new Error(`${machine.name} was not launched for an image`)
  return { importImages, forgetMachine }
}

/** The scripts that give up members of etcd and their data. @throws Error unless the user has typed the cluster's name */
export function permitRecovery({ spec }: Context, confirm: string | undefined) {
  if (confirm !== spec.clusterName) throw new Error(`the recovery of ${spec.clusterName} is not confirmed`)
  return { resetMembers, dropData }
}

/** A member of etcd whose data is proven to be lost already, so that its removal destroys nothing. Only `findLostMembers` makes one. */
export type LostMember = EtcdMember & { readonly isLost: true }

export const removeLostMember = ({ id, name, address }: LostMember) =>
  removeMember({ memberId: id, address, nodeName: nodeOfMember(name) || `gone-${id}` })

/**
 * The script and the tag that give a cluster another expiry. Times are in milliseconds since the epoch.
 * @throws Error if it is earlier, and there is no reason
 */
export function permitExpiry({ from, to }: { from: number; to: number }, reason?: Reason) {
  if (to < from && !reason) throw new Error(`nobody has asked to move the expiry to ${timeTag(to)}`)
  return {
    script: (heldUntil: number) => moveExpiry(latestTime(to, heldUntil)),
    tags: { [tagKeys.expiresAt]: timeTag(to) },
  }
}
