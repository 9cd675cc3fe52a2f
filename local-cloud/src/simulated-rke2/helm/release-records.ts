import * as z from 'zod'
import { type ApiClient, isStatus, type KubernetesObject } from '../kubernetes/api-client.ts'
import { apply, collectionPath, objectCollection } from '../kubernetes/resources.ts'

const SECRETS = collectionPath('v1', 'Secret', 'kube-system')

const record = z.object({
  metadata: z.object({
    name: z.string(),
    labels: z.object({ status: z.string(), version: z.coerce.number() }),
  }),
  data: z.object({ paths: z.string().default('') }).prefault({}),
})

/** The Secret in which Helm keeps a revision of a release. */
export type ReleaseRecord = z.output<typeof record>

/** Oldest first. */
export async function listRecords(api: ApiClient, release: string): Promise<ReleaseRecord[]> {
  const selector = encodeURIComponent(`owner=helm,name=${release}`)
  const { items } = z
    .object({ items: z.array(record) })
    .parse(await api.request('GET', `${SECRETS}?labelSelector=${selector}`))
  return items.sort((a, b) => a.metadata.labels.version - b.metadata.labels.version)
}

export const setStatus = (api: ApiClient, secret: string, status: string): Promise<unknown> =>
  api.request('PATCH', `${SECRETS}/${secret}`, { metadata: { labels: { status } } })

export const deleteRecord = (api: ApiClient, secret: string): Promise<void> =>
  deleteIfPresent(api, `${SECRETS}/${secret}`)

/** Does Helm's part of an installation or upgrade for the light engine. @returns the revision @throws ApiError, after recording the failure */
export async function applyRelease(
  api: ApiClient,
  name: string,
  objects: readonly KubernetesObject[],
): Promise<number> {
  const former = await listRecords(api, name)
  const revision = (former.at(-1)?.metadata.labels.version ?? 0) + 1
  const secret = `sh.helm.release.v1.${name}.v${revision}`
  const status = former.length ? 'pending-upgrade' : 'pending-install'
  await api.request('POST', SECRETS, {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name: secret, labels: { owner: 'helm', name, status, version: String(revision) } },
    type: 'helm.sh/release.v1',
    data: { paths: btoa(objects.map((one) => `${objectCollection(one)}/${one.metadata.name}`).join('\n')) },
  })
  try {
    for (const object of objects) await apply(api, object)
  } catch (error) {
    await setStatus(api, secret, 'failed')
    throw error
  }
  await setStatus(api, secret, 'deployed')
  for (const { metadata } of former)
    if (metadata.labels.status === 'deployed') await setStatus(api, metadata.name, 'superseded')
  return revision
}

/** Deletes the objects and the records that `applyRelease` has created. */
export async function removeRelease(api: ApiClient, name: string): Promise<void> {
  const records = await listRecords(api, name)
  for (const path of atob(records.at(-1)?.data.paths ?? '')
    .split('\n')
    .filter(Boolean))
    await deleteIfPresent(api, path)
  for (const { metadata } of records) await deleteRecord(api, metadata.name)
}

async function deleteIfPresent(api: ApiClient, path: string): Promise<void> {
  try {
    await api.request('DELETE', path)
  } catch (error) {
    if (!isStatus(error, 404)) throw error
  }
}
