import { names, OWN_PATH } from '../../decisions/state/names.ts'
import { readCreator } from '../../decisions/state/owner.ts'
import { ABSENT, mergeReadings, readTime } from '../../decisions/state/read-time.ts'
import { tagKeys } from '../../decisions/state/tags.ts'
import type { AwsClients } from '../../platform/aws/clients.ts'
import { readParts } from '../../platform/aws/parameter-parts.ts'
import { deleteParameters, listOwnParameters, readSecret } from '../../platform/aws/parameters.ts'
import type { RegionScan } from '../../platform/aws/region-scan.ts'
import { UserError } from '../../runtime/errors.ts'
import { parseJson } from '../../runtime/parse-json.ts'
import { protectionFault } from '../machine-images/baked-image.ts'
import { deleteImage, findTaggedImages } from '../machine-images/baked-images.ts'
import { parseSaveId, type Save, type SavedLayout, type SaveRef, savedLayout } from './saved-cluster.ts'

const ID_IN_NAME = new RegExp(`^${OWN_PATH}saved\\.([^/]+/[^/]+)/`)
const idOf = (parameter: string) => ID_IN_NAME.exec(parameter)?.[1]

/** The saves of the region, or those with one name; by name, then the oldest first. Reads no secret. */
export async function findSaves({ ec2, ssm }: AwsClients, name?: string, scan?: RegionScan): Promise<Save[]> {
  const [allImages, allParameters] = await Promise.all([
    findTaggedImages(ec2, tagKeys.saved),
    listOwnParameters(ssm, scan).then((listed) => listed.map((parameter) => parameter.name)),
  ])
  const ids = new Set([...allImages.map(({ tags }) => tags[tagKeys.saved]), ...allParameters.map(idOf)])
  const saves = [...ids].flatMap((id) => parseSaveId(id) ?? []).toSorted((a, b) => a.id.localeCompare(b.id))
  return saves
    .filter((save) => !name || save.name === name)
    .map((save) => {
      const images = allImages.filter((image) => image.tags[tagKeys.saved] === save.id)
      const parameters = allParameters.filter((one) => idOf(one) === save.id)
      const tags = images[0]?.tags ?? {}
      const [servers, agents] = [Number(tags[tagKeys.servers] ?? 0), Number(tags[tagKeys.agents] ?? 0)]
      const available = images.filter(({ state }) => state === 'available').length >= (servers + agents || 1)
      const expiry = images
        .map((image) => readTime(image.tags[tagKeys.expiresAt]))
        .reduce(mergeReadings, ABSENT)
      return {
        ...save,
        images,
        parameters,
        available,
        complete: available && parameters.includes(names.saved(save.id, 'token')),
        rke2Version: tags[tagKeys.rke2Version] ?? '',
        servers,
        agents,
        expiry,
        creator: readCreator(tags),
        expiresAt: expiry.state === 'time' ? expiry.at : Number.NaN,
      }
    })
}

/** Reads the token itself, because a list of parameters may be outdated. */
export const hasToken = async ({ ssm }: AwsClients, { id }: SaveRef): Promise<boolean> =>
  (await readSecret(ssm, names.saved(id, 'token'))) !== undefined

/** Undefined if the layout is missing, or in the format of a newer release. */
export const readLayout = async ({ ssm }: AwsClients, id: string): Promise<SavedLayout | undefined> =>
  savedLayout.safeParse(parseJson((await readParts(ssm, names.saved(id, 'layout'))) ?? '')).data

/**
 * Deletes the parameters first, so that no new copy starts from half a save.
 * @returns whether all snapshots are deleted; false if another image needs one
 */
export async function deleteSave({ ec2, ssm }: AwsClients, { parameters, images }: Save): Promise<boolean> {
  const fault = protectionFault(images)
  if (fault) throw new UserError(fault, { code: 'image-protected' })
  await deleteParameters(ssm, parameters)
  const deleted: boolean[] = []
  for (const image of images) deleted.push(await deleteImage(ec2, image))
  return deleted.every(Boolean)
}
