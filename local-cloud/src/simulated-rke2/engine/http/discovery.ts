import { builtinResources, type Resource, unservedResources } from '../store/resources.ts'

const VERBS = ['create', 'delete', 'deletecollection', 'get', 'list', 'patch', 'update', 'watch']
const STATUS_VERBS = ['get', 'patch', 'update']

/** Media type of aggregated discovery, used by clients since Kubernetes 1.26. */
export const AGGREGATED = 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList'

/** Resources shown by `kubectl get all`. */
const IN_ALL = new Set(['daemonsets', 'deployments', 'jobs', 'pods', 'replicasets'])

/** The supported subresources in the format of the discovery API. */
function subresourcesOf({ group, version, plural, kind, status }: Resource) {
  const eviction = { group: 'policy', version: 'v1', kind: 'Eviction' }
  const served = [
    ...(status ? [{ subresource: 'status', verbs: STATUS_VERBS }] : []),
    ...(plural === 'pods' ? [{ subresource: 'eviction', verbs: ['create'], responseKind: eviction }] : []),
    ...(plural === 'pods' ? [{ subresource: 'log', verbs: ['get'] }] : []),
  ]
  return served.map((one) => ({ responseKind: { group, version, kind }, ...one }))
}

const item = (resource: Resource) => ({
  resource: resource.plural,
  responseKind: { group: resource.group, version: resource.version, kind: resource.kind },
  scope: resource.namespaced ? 'Namespaced' : 'Cluster',
  singularResource: resource.singular,
  verbs: VERBS,
  ...(resource.shortNames.length > 0 && { shortNames: resource.shortNames }),
  ...(IN_ALL.has(resource.plural) && { categories: ['all'] }),
  subresources: subresourcesOf(resource),
})

/** Not aggregated: kubectl drain reads here whether pods can be evicted. */
export const coreResources = {
  kind: 'APIResourceList',
  apiVersion: 'v1',
  groupVersion: 'v1',
  resources: builtinResources
    .filter(({ group }) => group === '')
    .flatMap((resource) => [
      {
        name: resource.plural,
        singularName: resource.singular,
        namespaced: resource.namespaced,
        kind: resource.kind,
        verbs: VERBS,
      },
      ...subresourcesOf(resource).map(({ subresource, verbs, responseKind }) => ({
        name: `${resource.plural}/${subresource}`,
        singularName: '',
        namespaced: resource.namespaced,
        ...responseKind,
        verbs,
      })),
    ]),
}

/** All groups below /api or /apis, including resources that are listed but not supported. Undefined for other paths, and for clients without aggregated discovery. */
export function discovery(path: string, accept: string): object | undefined {
  if ((path !== '/api' && path !== '/apis') || !accept.includes('as=APIGroupDiscoveryList')) return undefined
  const named = [...builtinResources, ...unservedResources]
  const served = named.filter(({ group }) => (group === '') === (path === '/api'))
  const groups = [...new Set(served.map(({ group }) => group))].map((name) => ({
    name,
    resources: served.filter(({ group }) => group === name),
  }))
  return {
    kind: 'APIGroupDiscoveryList',
    apiVersion: 'apidiscovery.k8s.io/v2',
    metadata: {},
    items: groups.map(({ name, resources }) => ({
      metadata: { name, creationTimestamp: null },
      versions: [{ version: resources[0]?.version, freshness: 'Current', resources: resources.map(item) }],
    })),
  }
}
