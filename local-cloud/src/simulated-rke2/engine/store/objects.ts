import { randomUUID } from 'node:crypto'
import { isDeepStrictEqual } from 'node:util'
import type { KubeObject } from '../kubernetes.ts'
import { alreadyExists, conflict, forbidden, notFound } from './api-error.ts'
import type { Cache } from './cache.ts'
import { objectOf } from './cache.ts'
import { withClusterIp } from './cluster-ip.ts'
import { type DeleteOptions, decideDeletion, isReleased } from './deletion.ts'
import type { Etcd } from './etcd.ts'
import { prepareCreate, prepareUpdate } from './prepare.ts'
import { builtin, directoryOf, keyOf, type Resource } from './resources.ts'

/** etcd itself gives up after 5 s and two elections. */
const TIMEOUT_MS = 7_000
const ATTEMPTS = 12

export interface Ref {
  resource: Resource
  namespace?: string | undefined
  name: string
}

/** Like Kubernetes', without vowels and similar-looking characters. */
const SUFFIX_ALPHABET = 'bcdfghjklmnpqrstvwxz2456789'
const randomSuffix = () =>
  Array.from({ length: 5 }, () => SUFFIX_ALPHABET[Math.floor(Math.random() * SUFFIX_ALPHABET.length)]).join(
    '',
  )

/** Kubernetes' time format: seconds, UTC. */
export const timestamp = (date = new Date()) => date.toISOString().replace(/\.\d+Z$/, 'Z')

const serialize = ({ metadata, ...rest }: KubeObject) => {
  const { resourceVersion: _, ...kept } = metadata
  return JSON.stringify({ ...rest, metadata: kept })
}
const revisionOf = (object: KubeObject) => Number(object.metadata.resourceVersion)
const atRevision = (object: KubeObject, revision: number): KubeObject => ({
  ...object,
  metadata: { ...object.metadata, resourceVersion: String(revision) },
})

/** Reads and writes of objects with Kubernetes' rules: optimistic concurrency, defaults, finalizers. */
export function createObjects(etcd: Etcd, cache: Cache, serviceCidr?: string) {
  /** Waits until the cache has all changes that are confirmed by a quorum. @throws EtcdUnavailable without a quorum. */
  const settle = async () => cache.reached(await etcd.revision(TIMEOUT_MS), TIMEOUT_MS)

  const fresh = async ({ resource, namespace, name }: Ref): Promise<KubeObject> => {
    const found = await etcd.get(keyOf(resource, namespace, name), TIMEOUT_MS)
    if (!found) throw notFound(resource, name)
    return objectOf(found)
  }

  const write = async (ref: Ref, expected: number, value: string | undefined) =>
    etcd.swap(keyOf(ref.resource, ref.namespace, ref.name), expected, value, TIMEOUT_MS)

  /**
   * Optimistic concurrency: `decide` gets the cached object first. If that was stale, or `decide` failed, it gets the one in etcd.
   */
  const retrying = async <T>(ref: Ref, decide: (current: KubeObject) => Promise<T | 'stale'>): Promise<T> => {
    let current = cache.get(keyOf(ref.resource, ref.namespace, ref.name))
    let isFresh = false
    for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
      if (!current) {
        current = await fresh(ref)
        isFresh = true
      }
      try {
        const outcome = await decide(current)
        if (outcome !== 'stale') return outcome
      } catch (error) {
        if (isFresh) throw error
      }
      current = undefined
    }
    throw conflict(ref.resource, ref.name)
  }

  const namespaceNamed = (name: string) => cache.get(keyOf(builtin('namespaces'), undefined, name))

  /** The admission plugin NamespaceLifecycle. A namespace that is missing or terminating in the cache may have been created just now, so check etcd. */
  const checkNamespace = async (resource: Resource, namespace: string, name: string) => {
    const known = namespaceNamed(namespace)
    if (!known || known.metadata.deletionTimestamp) await settle()
    const object = namespaceNamed(namespace)
    if (!object) throw notFound(builtin('namespaces'), namespace)
    if (object.metadata.deletionTimestamp)
      throw forbidden(
        resource,
        name,
        `unable to create new content in namespace ${namespace} because it is being terminated`,
      )
  }

  return {
    settle,

    async get(ref: Ref): Promise<KubeObject> {
      await settle()
      const found = cache.get(keyOf(ref.resource, ref.namespace, ref.name))
      if (!found) throw notFound(ref.resource, ref.name)
      return found
    },

    /** Reads from the cache, for controllers, whose writes are checked against etcd. */
    cached: <T extends KubeObject>(resource: Resource, namespace?: string): T[] =>
      cache.list(directoryOf(resource) + (namespace ? `${namespace}/` : '')) as T[],

    async create(resource: Resource, given: KubeObject, namespace?: string): Promise<KubeObject> {
      const created = { now: timestamp(), uid: randomUUID(), suffix: randomSuffix() }
      const prepared = prepareCreate(resource, given, namespace, created)
      const object =
        resource.kind === 'Service'
          ? withClusterIp(prepared, cache.list(directoryOf(resource)), serviceCidr)
          : prepared
      const { name } = object.metadata
      if (resource.namespaced) await checkNamespace(resource, namespace ?? '', name)
      const swap = await write({ resource, namespace, name }, 0, serialize(object))
      if (!swap.done) throw alreadyExists(resource, name)
      return atRevision(object, swap.revision)
    },

    /**
     * Applies `change` to the latest version, and retries after a conflict. Without a difference nothing is written.
     * `subresource` is empty, `status` or, for the scheduler, `binding`.
     */
    update(ref: Ref, change: (current: KubeObject) => KubeObject, subresource = ''): Promise<KubeObject> {
      let seen: number | undefined
      return retrying(ref, async (current) => {
        const next = prepareUpdate(ref.resource, current, change(current), subresource)
        const unchanged = isDeepStrictEqual(JSON.parse(serialize(next)), JSON.parse(serialize(current)))
        const isNewest = seen === revisionOf(current)
        if (unchanged && isNewest) return atRevision(next, revisionOf(current))
        seen = revisionOf(current)
        if (unchanged) return 'stale'
        const swap = await write(ref, revisionOf(current), isReleased(next) ? undefined : serialize(next))
        return swap.done ? atRevision(next, swap.revision) : 'stale'
      })
    },

    /** Resolves to the deleted object, or to the marked one if its deletion is pending. */
    delete(ref: Ref, options: DeleteOptions = {}): Promise<{ object: KubeObject; removed: boolean }> {
      return retrying(ref, async (current) => {
        const decision = decideDeletion(ref.resource, current, options, new Date())
        const next = decision.remove ? undefined : serialize(decision.marked)
        if (next === serialize(current)) return { object: current, removed: false }
        const swap = await write(ref, revisionOf(current), next)
        if (!swap.done) return 'stale'
        const object = decision.remove ? current : decision.marked
        return { object: atRevision(object, swap.revision), removed: decision.remove }
      })
    },
  }
}

export type Objects = ReturnType<typeof createObjects>
