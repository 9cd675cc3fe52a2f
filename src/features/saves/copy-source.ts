import type { Context, OpenedContext } from '../../context/context.ts'
import type { Copy } from '../../context/copy.ts'
import { readTokens, warnAboutSharedToken, writeTokens } from '../../context/token-secret.ts'
import { names } from '../../decisions/state/names.ts'
import { type Tags, timeTag } from '../../decisions/state/tags.ts'
import { contains, overlap } from '../../decisions/values/cidr.ts'
import { didYouMean } from '../../decisions/values/did-you-mean.ts'
import { findOwnVpc } from '../../platform/aws/own-vpc.ts'
import { readSecret, replaceSecret, writeSecret } from '../../platform/aws/parameters.ts'
import { UserError } from '../../runtime/errors.ts'
import { step } from '../../runtime/next-step.ts'
import { copyFaults } from '../../settings/resolve/copy-settings.ts'
import type { KnownSettings } from '../../settings/stored/kept-settings.ts'
import { type Settings, settingsError } from '../../settings/table/settings.ts'
import { loadedImages } from '../container-images/image-lists.ts'
import { describeLaunch } from './launch-copy.ts'
import { type CopySource, newestSave, parseSaveId, type Save, savedImageName } from './saved-cluster.ts'
import { findSaves, readLayout } from './saves.ts'

/**
 * The save that a cluster has yet to start from; undefined if it is no copy, or has started.
 * @param kept the cluster's settings; undefined while it has no machines
 * @throws UserError if there is no such save, or the chosen settings don't fit it
 */
export async function findCopySource(
  context: OpenedContext,
  chosen: KnownSettings,
  kept: KnownSettings | undefined,
): Promise<Copy | undefined> {
  const { from }: Partial<Settings> = chosen
  const save = await (kept ? interruptedSave(context, from, kept) : requestedSave(context, from))
  if (!save) return undefined
  const source = await readSource(context, save)
  const faults = copyFaults(chosen, source)
  if (faults.length) throw settingsError(faults)
  await assertSameSubnets(context, source)
  return { ...source, begin: (own, tags) => beginCopy(own, source, tags), describeLaunch }
}

const SAVE_AGAIN = 'Save a cluster under this name: actions/save/README.md.'

async function requestedSave(
  { aws, clock }: OpenedContext,
  from: string | undefined,
): Promise<Save | undefined> {
  if (!from) return undefined
  const save = newestSave(await findSaves(aws, from), from)
  // A sweep may delete an expired save at any moment.
  if (save && save.expiresAt <= clock.now())
    throw new UserError(`from: ${from} expired at ${timeTag(save.expiresAt)}`, {
      code: 'save-expired',
      hint: SAVE_AGAIN,
    })
  if (save) return save
  const others = [
    ...new Set((await findSaves(aws)).filter(({ complete }) => complete).map(({ name }) => name)),
  ]
  throw new UserError(`from: ${aws.region} has no saved cluster ${from}${didYouMean(from, others)}`, {
    code: 'save-missing',
    hint: `${others.length ? `Saved clusters: ${others.join(', ')}.` : SAVE_AGAIN} Check aws-region too. Nothing was created.`,
  })
}

/** All machines must come from the same save, even if there is a newer one by now. */
async function interruptedSave(
  { aws, spec }: OpenedContext,
  from: string | undefined,
  kept: KnownSettings,
): Promise<Save | undefined> {
  const { clusterName: cluster } = spec
  if (from && from !== kept['from'])
    throw new UserError(`from: ${cluster} already exists and is not a copy of ${from}`, {
      code: 'cluster-exists',
      hint: 'Choose another cluster-name. Nothing was changed.',
    })
  const begun = kept['from'] ? parseSaveId(await readSecret(aws.ssm, names.copySource(cluster))) : undefined
  if (!begun) return undefined
  const save = (await findSaves(aws, begun.name)).find(({ id, complete }) => id === begun.id && complete)
  if (save) return save
  throw new UserError(`${cluster} was still being copied from ${begun.id}, which no longer exists`, {
    code: 'copy-source-deleted',
    hint: startOver(),
  })
}

const startOver = () => `To start over, run ${step('teardown')} first.`

async function readSource({ aws }: OpenedContext, save: Save): Promise<CopySource> {
  const broken = (what: string) =>
    new UserError(`from: ${save.id} can’t be used: ${what}`, { code: 'save-broken', hint: SAVE_AGAIN })
  const layout = await readLayout(aws, save.id)
  if (!layout) throw broken('its settings are missing, or were stored by a newer release of rke2-action')
  const machines = layout.machines.map((machine) => {
    const image = save.images.find(({ name }) => name === savedImageName(save.id, machine))
    if (!image) throw broken(`the image of ${machine.role} ${machine.index} was deleted`)
    return { ...machine, imageId: image.id }
  })
  return { ...save, ...layout, machines }
}

async function assertSameSubnets({ aws, spec }: OpenedContext, { id, subnets }: CopySource): Promise<void> {
  const vpc = await findOwnVpc(aws.ec2, spec.clusterName)
  if (!vpc) return
  const fits = subnets.every(
    ({ zone, cidr }) =>
      contains(vpc.cidr, cidr) &&
      vpc.subnets.every((one) => (one.zone === zone ? one.cidr === cidr : !overlap(one.cidr, cidr))),
  )
  if (!fits)
    throw new UserError(
      `from: ${spec.clusterName} has a VPC from an earlier run, and its address range differs from that of ${id}`,
      { code: 'vpc-range-mismatch', hint: startOver() },
    )
}

/** Gives a copy the tokens of its original, as its datastore works with no others, and notes which save its machines come from. */
async function beginCopy(
  context: Context,
  { id, containerImages: items }: CopySource,
  tags: Tags,
): Promise<void> {
  const { clusterName: cluster } = context.spec
  const { token, agentToken } = await readTokens(context, [
    names.saved(id, 'token'),
    names.saved(id, 'agent-token'),
  ])
  await writeTokens(context, { token, agentToken }, [names.token(cluster), names.agentToken(cluster)], tags)
  if (token === agentToken) warnAboutSharedToken(context, `the agents of ${id} did`)
  if (items) await loadedImages.write(context, cluster, { items, tags, kmsKey: context.spec.kmsKey })
  await writeSecret(context.aws.ssm, {
    name: names.copySource(cluster),
    value: id,
    description: 'What an RKE2 cluster is being copied from',
    tags,
    kmsKey: context.spec.kmsKey,
  })
}

/** From now on the copy is a cluster like any other: a missing machine is replaced by an empty one. */
export const finishCopy = ({ aws, spec }: Context): Promise<void> =>
  replaceSecret(aws.ssm, { name: names.copySource(spec.clusterName), value: 'started', kmsKey: spec.kmsKey })
