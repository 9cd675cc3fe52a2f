import { stopMachines } from '../../actions/provision-nodes/switch-machines.ts'
import type { Context, ResolvedContext } from '../../context/context.ts'
import { ownership } from '../../context/ownership.ts'
import { withRunningVersions } from '../../context/running-versions.ts'
import { readTokens, writeTokens } from '../../context/token-secret.ts'
import { NEVER, timeFrom } from '../../decisions/state/expiry.ts'
import { names } from '../../decisions/state/names.ts'
import { allNodes, type ClusterNode, idsOf } from '../../decisions/state/nodes.ts'
import { runRepository } from '../../decisions/state/owner.ts'
import { type Tags, tagKeys, timeTag } from '../../decisions/state/tags.ts'
import { asciiJson } from '../../decisions/values/ascii-json.ts'
import { describeMissingCluster } from '../../phases/known-clusters.ts'
import { retireManifests } from '../../phases/nodes/prepare-restart.ts'
import { ANY_STATE, findInstances } from '../../platform/aws/instances.ts'
import { tagResources } from '../../platform/aws/leftovers.ts'
import { writeParts } from '../../platform/aws/parameter-parts.ts'
import { writeSecret } from '../../platform/aws/parameters.ts'
import { answersOf } from '../../platform/nodes/node-failure.ts'
import { throwAll, UserError } from '../../runtime/errors.ts'
import { step, thisStep } from '../../runtime/next-step.ts'
import { pluralize } from '../../runtime/pluralize.ts'
import { type Probe, waitFor } from '../../runtime/wait-for.ts'
import { readImages } from '../container-images/store-images.ts'
import { createImage, fetchSnapshotProgress, findTaggedImages } from '../machine-images/baked-images.ts'
import { inspectOriginal } from './inspect-original.ts'
import { resumeOriginal, undoInterruptedSave } from './resume-original.ts'
import { pauseNode } from './save-scripts.ts'
import {
  hasFailed,
  hasStartedSince,
  isPending,
  newSave,
  parseSaveId,
  type Save,
  type SavedLayout,
  type SaveRef,
  savedImageName,
} from './saved-cluster.ts'
import { findSaves, hasToken, readLayout } from './saves.ts'

interface SaveRequest {
  readonly name: string
  /** How long copies may start from it, in seconds. */
  readonly lifetime: number
  /** Whether the cluster is started again. Otherwise it stays stopped, to be deleted. */
  readonly restart?: boolean
}

/** A save that is being made. */
interface Begun extends SaveRef {
  readonly nodes: readonly ClusterNode[]
  readonly layout: SavedLayout
}

interface Saving extends Begun {
  readonly tags: Tags
}

// The longest that an image may take (Amazon EC2 User Guide, "Create an Amazon EBS-backed AMI").
const IMAGE_HOURS = 24

/** A timeout after which nothing is rolled back, so that the same command continues. */
class StillPending extends UserError {}

/**
 * Makes an image of each machine, and waits until all are available. Continues a save that was interrupted.
 * @throws UserError when the cluster can't be saved, or the save fails: then the cluster runs again
 */
export async function saveCluster(
  context: ResolvedContext,
  { name, lifetime, restart }: SaveRequest,
): Promise<Save> {
  const stopped = await findStoppedSave(context, name)
  if (!stopped) await undoInterruptedSave(context)
  // A pending save is never resumed before a deletion, which would lose what the cluster has written since.
  const earlier = stopped ?? (restart ? await findPendingSave(context, name) : undefined)
  if (earlier) context.log.notice(`resuming the interrupted save from ${timeTag(earlier.savedAt)}`)
  const begun = earlier ?? (await beginSave(context, name))
  const save = { ...begun, tags: { ...saveTags(context, begun, lifetime), ...(await creatorTags(context)) } }
  const rollBack = async (error: unknown): Promise<never> => {
    // After a cancellation there is no time for a rollback.
    if (!context.signal.aborted && !(error instanceof StillPending))
      await resumeOriginal(context, save).catch((next: unknown) => throwAll([error, next]))
    throw error
  }
  if (!earlier) await pauseCluster(context, save).catch(rollBack)
  if (stopped || !earlier) await takeSnapshots(context, save).catch(rollBack)
  if (restart) await resumeOriginal(context, save)
  return await awaitImages(context, save, 'images').catch(rollBack)
}

/** An interrupted save whose machines are all still stopped. Images from before and after a start of the machines would not fit together. */
async function findStoppedSave({ aws, spec }: Context, name: string): Promise<Begun | undefined> {
  const machines = await findInstances(aws.ec2, { cluster: spec.clusterName })
  const save = parseSaveId(machines[0]?.node?.saving)
  if (save?.name !== name) return undefined
  const untouched = machines.filter((one) => one.endedAt !== undefined && !hasStartedSince(save, one))
  const layout = await readLayout(aws, save.id)
  if (layout?.machines.length !== untouched.length) return undefined
  return { ...save, layout, nodes: untouched.flatMap(({ node }) => node ?? []) }
}

/** A save of these very machines that only waits for EC2. */
async function findPendingSave(context: Context, name: string): Promise<Begun | undefined> {
  const nodes = allNodes(await context.nodes())
  const save = (await findSaves(context.aws, name)).at(-1)
  if (!save?.images.some(isPending) || save.images.length !== nodes.length) return undefined
  if (!save.images.every(({ instanceId = '' }) => idsOf(nodes).includes(instanceId))) return undefined
  const layout = await readLayout(context.aws, save.id)
  return layout && (await hasToken(context.aws, save)) ? { ...save, layout, nodes } : undefined
}

async function beginSave(context: ResolvedContext, name: string): Promise<Begun> {
  const { aws, clock, spec } = context
  const found = await (await withRunningVersions(context)).nodes()
  const nodes = allNodes(found)
  if (!nodes.length)
    throw new UserError(await describeMissingCluster(aws, spec.clusterName), {
      code: 'cluster-missing',
      hint: 'Only clusters created by rke2-action can be saved.',
    })
  const layout = await inspectOriginal(context, found, name)
  await retireManifests(context, found.servers)
  const save = newSave(name, spec.clusterName, clock.now())
  // The tag comes first, so that the next run finds whatever follows.
  await tagResources(aws.ec2, idsOf(nodes), { [tagKeys.saving]: save.id })
  return { ...save, nodes, layout }
}

/** The tags of a save name no cluster, because a save outlives its original. */
const saveTags = ({ spec }: Context, { id, savedAt, layout }: Begun, lifetime: number): Tags => ({
  [tagKeys.saved]: id,
  [tagKeys.expiresAt]: timeTag(timeFrom(savedAt, lifetime)),
  [tagKeys.rke2Version]: layout.rke2Version,
  [tagKeys.servers]: String(spec.servers),
  [tagKeys.agents]: String(spec.agents),
})

/** A save gets the user's tags of its original, and belongs to its repository, also if a guest makes it. */
async function creatorTags(context: ResolvedContext): Promise<Tags> {
  const owner = await ownership(context)
  const { run, repository } = runRepository(owner) ? owner : { ...context.run, run: context.run.id }
  return { ...owner.customTags, [tagKeys.run]: run, [tagKeys.repository]: repository }
}

async function pauseCluster(context: ResolvedContext, { id, nodes, layout, tags }: Saving): Promise<void> {
  const { aws, log, runner, spec } = context
  const containerImages = (await readImages(context)).map(({ archive: _, ...image }) => image)
  if (spec.registries)
    await writeSecret(aws.ssm, {
      name: names.saved(id, 'registries'),
      value: spec.registries,
      description: 'registries.yaml of an RKE2 cluster',
      tags,
      kmsKey: spec.kmsKey,
    })
  log.info(`removing the pods and stopping ${pluralize(nodes.length, 'machine')}`)
  answersOf(await runner.run(pauseNode(id, nodes[0]?.expiresAt || NEVER), nodes))
  // The layout is written last, so that it proves to the next run that all nodes were paused.
  await writeParts(aws.ssm, names.saved(id, 'layout'), {
    text: asciiJson({ ...layout, ...(containerImages.length && { containerImages }) }),
    tags,
    kmsKey: spec.kmsKey,
  })
}

/**
 * Fixes the content of the images: a snapshot ignores what is written after its start. The token proves that to later runs, and with it
 * the save becomes complete even if no run waits for it.
 */
async function takeSnapshots(context: Context, save: Saving): Promise<void> {
  const { id, cluster, nodes, tags } = save
  await stopMachines(context, nodes)
  for (const node of nodes)
    await createImage(context.aws.ec2, {
      instanceId: node.instanceId,
      name: savedImageName(id, node),
      description: `${node.name} with the keys of its cluster: keep it private`,
      tags,
    })
  await awaitImages(context, save, 'snapshots')
  const machines = await findInstances(context.aws.ec2, { cluster })
  const started = machines.find((one) => hasStartedSince(save, one))
  if (started) throw notSaved(`${started.node?.name} was started before EC2 had a snapshot of each disk`)
  const tokens = await readTokens(context, [names.token(cluster), names.agentToken(cluster)])
  await writeTokens(context, tokens, [names.saved(id, 'token'), names.saved(id, 'agent-token')], tags)
  context.log.info(`EC2 has a snapshot of each disk, and will finish ${id} even if this run ends`)
}

const notSaved = (cause: string) =>
  new UserError(cause, { code: 'save-failed', hint: `Nothing was saved. Run ${thisStep()} again.` })

/** @throws UserError when EC2 gives an image up, or needs too long */
function awaitImages(context: Context, { id, name, nodes }: Begun, what: 'snapshots' | 'images') {
  const { aws, spec } = context
  const withinSeconds = Math.max(IMAGE_HOURS * 3600, spec.timeout)
  const next = `Run ${thisStep()} again to keep waiting. If ${spec.clusterName} is stopped, ${step('cluster')} starts it.`
  // The percentage is not worth failing a save for.
  const describeProgress = (ids: readonly string[]) =>
    fetchSnapshotProgress(aws.ec2, ids).then(
      (percent) => `${percent}% copied, `,
      () => '',
    )
  const probe = async (secondsLeft: number): Promise<Probe<Save>> => {
    const all = await findTaggedImages(aws.ec2, tagKeys.saved)
    const images = all.filter(({ tags }) => tags[tagKeys.saved] === id)
    const failed = images.find(hasFailed)
    if (failed) throw notSaved(`EC2 could not create the image ${failed.id}: its state is ${failed.state}`)
    const waited = withinSeconds - secondsLeft
    // EC2 lists a new image late, but not that late.
    if (images.length < nodes.length && waited > spec.timeout)
      throw notSaved(`EC2 no longer lists all images of ${id}: an image failed or was deleted`)
    const ready = images.filter((one) => (what === 'images' ? !isPending(one) : one.hasSnapshots)).length
    const done = ready === nodes.length && (await findSaves(aws, name)).find((one) => one.id === id)
    if (done) return { done }
    const copied =
      what === 'images' ? await describeProgress(images.flatMap(({ snapshotIds }) => snapshotIds)) : ''
    return { notYet: `${ready} of ${nodes.length} ready, ${copied}${Math.floor(waited / 60)} min` }
  }
  const timeoutError = (missing: string) =>
    new StillPending(`timed out waiting for the ${what} of ${id}: ${missing}`, {
      code: 'timeout',
      hint: next,
    })
  return waitFor({ ...context, what, withinSeconds, next, probe, timeoutError })
}

/** The complete save after which the deletion of this cluster has begun. EC2 shows terminated machines for an hour. */
export async function findSaveOfDeleted(context: Context, name: string): Promise<Save | undefined> {
  const machines = await findInstances(context.aws.ec2, {
    cluster: context.spec.clusterName,
    states: ANY_STATE,
  })
  if (machines.some(({ state }) => state !== 'shutting-down' && state !== 'terminated')) return undefined
  const [last] = machines.toSorted((a, b) => b.launchedAt - a.launchedAt)
  const save = (await findSaves(context.aws, name)).find(({ id }) => id === last?.node?.saving)
  return save?.available && (await hasToken(context.aws, save)) ? save : undefined
}
