import { type ApiClient, isStatus, type KubernetesObject } from './api-client.ts'

const plurals: Record<string, string> = {
  ConfigMap: 'configmaps',
  CustomResourceDefinition: 'customresourcedefinitions',
  DaemonSet: 'daemonsets',
  Deployment: 'deployments',
  HelmChart: 'helmcharts',
  HelmChartConfig: 'helmchartconfigs',
  Job: 'jobs',
  Lease: 'leases',
  Namespace: 'namespaces',
  Node: 'nodes',
  Pod: 'pods',
  Secret: 'secrets',
  Service: 'services',
  StorageClass: 'storageclasses',
}

/** `/api/v1/namespaces/kube-system/pods[/name]`. */
export function collectionPath(apiVersion: string, kind: string, namespace?: string): string {
  const root = apiVersion.includes('/') ? `/apis/${apiVersion}` : `/api/${apiVersion}`
  const plural = plurals[kind] ?? `${kind.toLowerCase()}s`
  return `${root}${namespace ? `/namespaces/${namespace}` : ''}/${plural}`
}

/** API path of the collection that contains this object. */
export const objectCollection = ({ apiVersion = 'v1', kind = '', metadata }: KubernetesObject): string =>
  collectionPath(apiVersion, kind, metadata.namespace)

const objectPath = (object: KubernetesObject) => `${objectCollection(object)}/${object.metadata.name}`

export interface ObjectList {
  items: KubernetesObject[]
  metadata: { resourceVersion?: string }
}

/** Gets an object; undefined when it doesn't exist. @throws ApiError for all other errors */
export async function find(api: ApiClient, path: string): Promise<KubernetesObject | undefined> {
  try {
    return await api.request('GET', path)
  } catch (error) {
    if (isStatus(error, 404)) return undefined
    throw error
  }
}

/** Creates `object`, or merges it into the existing one. */
export async function apply(api: ApiClient, object: KubernetesObject): Promise<KubernetesObject> {
  try {
    return await api.request('PATCH', objectPath(object), object)
  } catch (error) {
    if (!isStatus(error, 404)) throw error
  }
  try {
    return await api.request('POST', objectCollection(object), object)
  } catch (error) {
    if (!isStatus(error, 409)) throw error
  }
  // Somebody has created it meanwhile, perhaps with other fields.
  return api.request('PATCH', objectPath(object), object)
}

/** Creates an object unless it exists. Two servers may do this at the same time. */
export async function createIfMissing(
  api: ApiClient,
  path: string,
  object: KubernetesObject,
): Promise<KubernetesObject> {
  try {
    return await api.request('POST', path, object)
  } catch (error) {
    if (!isStatus(error, 409)) throw error
    return api.request('GET', `${path}/${object.metadata.name}`)
  }
}
