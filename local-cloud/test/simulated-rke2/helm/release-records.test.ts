import { expect, test } from '@jest/globals'
import { applyRelease, listRecords, removeRelease } from '../../../src/simulated-rke2/helm/release-records.ts'
import {
  type ApiClient,
  ApiError,
  type KubernetesObject,
} from '../../../src/simulated-rke2/kubernetes/api-client.ts'

const configMap = (name: string) => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name, namespace: 'a' },
})

/** Keeps objects by their paths, and rejects those named `invalid`. */
function memoryApi() {
  const objects = new Map<string, KubernetesObject>()
  const request = async (method: string, path: string, body: KubernetesObject) => {
    if (method === 'GET') return { items: [...objects.values()].filter(({ kind }) => kind === 'Secret') }
    if (body?.metadata.name === 'invalid') throw new ApiError(422, 'Invalid', 'is invalid')
    if (method === 'POST') return objects.set(`${path}/${body.metadata.name}`, body)
    const found = objects.get(path)
    if (!found) throw new ApiError(404, 'NotFound', 'not found')
    if (method === 'DELETE') return objects.delete(path)
    found.metadata.labels = { ...found.metadata.labels, ...body.metadata.labels }
    return found
  }
  return { objects, api: { request } as unknown as ApiClient }
}

test('each revision is recorded, and uninstalling a failed one deletes what was running', async () => {
  const { api, objects } = memoryApi()
  await applyRelease(api, 'net', [configMap('one')])
  expect(await applyRelease(api, 'net', [configMap('one')])).toBe(2)
  await expect(applyRelease(api, 'net', [configMap('one'), configMap('invalid')])).rejects.toThrow(
    'is invalid',
  )
  const records = await listRecords(api, 'net')
  expect(records.map(({ metadata }) => metadata.labels.status)).toEqual(['superseded', 'deployed', 'failed'])
  expect(objects.has('/api/v1/namespaces/a/configmaps/one')).toBe(true)
  await removeRelease(api, 'net')
  expect([...objects.keys()]).toEqual([])
})
