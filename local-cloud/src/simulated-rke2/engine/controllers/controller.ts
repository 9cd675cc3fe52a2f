import { messageOf } from '../../../../../src/runtime/errors.ts'
import type { EngineConfig } from '../engine-config.ts'
import type { KubeObject } from '../kubernetes.ts'
import { ApiError } from '../store/api-error.ts'
import type { Cache } from '../store/cache.ts'
import type { DeleteOptions } from '../store/deletion.ts'
import { type Objects, type Ref, timestamp } from '../store/objects.ts'
import { type BuiltinName, builtin, directoryOf, type Resource } from '../store/resources.ts'

/** The API for controllers. Reads come from the cache. Conflicting writes are retried in the next round. */
export interface Control {
  config: EngineConfig
  cache: Cache
  list<T extends KubeObject>(plural: BuiltinName, namespace?: string): T[]
  create(resource: Resource, object: KubeObject, namespace?: string): Promise<void>
  update(
    resource: Resource,
    object: KubeObject,
    change: (current: KubeObject) => KubeObject,
    subresource?: string,
  ): Promise<void>
  delete(resource: Resource, object: KubeObject, options?: DeleteOptions): Promise<void>
  event(about: KubeObject, type: 'Normal' | 'Warning', reason: string, message: string): Promise<void>
}

export interface Controller {
  name: string
  /** Kinds whose changes trigger a round. Undefined: all except leases and events, which change constantly. */
  watches: readonly BuiltinName[] | undefined
  /** Reconciles the current state with the desired one. Resolves to a delay in milliseconds for another round, if needed. */
  reconcile(control: Control): Promise<number | undefined>
}

/** Debounces bursts of changes into one round. Controllers that watch everything run less often. */
const SETTLE_MS = 20
const SETTLE_ALL_MS = 100
const RESTLESS: ReadonlySet<string> = new Set([
  directoryOf(builtin('leases')),
  directoryOf(builtin('events')),
])
const RETRY_MS = 500
const CATCH_UP_MS = 5_000

/** Creates a reference to an object. */
const refTo = (resource: Resource, { metadata }: KubeObject): Ref => ({
  resource,
  namespace: metadata.namespace,
  name: metadata.name,
})

/** Conflicts and deleted objects are expected: the change that caused them triggers the next round. */
const isOrdinary = (error: unknown) => error instanceof ApiError && [403, 404, 409].includes(error.code)

function createControl(config: EngineConfig, cache: Cache, objects: Objects, component: string) {
  let written = 0
  const tracked = async (writing: Promise<KubeObject>) => {
    try {
      written = Math.max(written, Number((await writing).metadata.resourceVersion))
    } catch (error) {
      if (!isOrdinary(error)) throw error
    }
  }
  const control: Control = {
    config,
    cache,
    list: (plural, namespace) => objects.cached(builtin(plural), namespace),
    create: (resource, object, namespace) => tracked(objects.create(resource, object, namespace)),
    update: (resource, object, change, subresource = '') =>
      tracked(objects.update(refTo(resource, object), change, subresource)),
    delete: (resource, object, options) =>
      tracked(
        objects
          .delete(refTo(resource, object), { preconditions: { uid: object.metadata.uid }, ...options })
          .then((deleted) => deleted.object),
      ),
    event: (about, type, reason, message) =>
      tracked(
        objects.create(
          builtin('events'),
          eventAbout(about, type, reason, message, component),
          about.metadata.namespace ?? 'default',
        ),
      ),
  }
  return { control, written: () => written }
}

function eventAbout(
  about: KubeObject,
  type: string,
  reason: string,
  message: string,
  component: string,
): KubeObject {
  const { name, namespace, uid, resourceVersion } = about.metadata
  const now = timestamp()
  const fields = {
    involvedObject: { apiVersion: about.apiVersion, kind: about.kind, name, namespace, uid, resourceVersion },
    type,
    reason,
    message,
    source: { component },
    reportingComponent: component,
    firstTimestamp: now,
    lastTimestamp: now,
    count: 1,
  }
  return { apiVersion: 'v1', kind: 'Event', metadata: { name: '', generateName: `${name}.` }, ...fields }
}

/**
 * Runs a controller until `signal` is aborted: at the start, after each change of a watched kind, and after the delay that it
 * returned. A round starts only when the cache has all writes of the previous one, so that nothing is created twice.
 */
export function runController(
  controller: Controller,
  {
    config,
    cache,
    objects,
    component,
  }: { config: EngineConfig; cache: Cache; objects: Objects; component: string },
  signal: AbortSignal,
): void {
  const { control, written } = createControl(config, cache, objects, component)
  const directories =
    controller.watches && new Set(controller.watches.map((plural) => directoryOf(builtin(plural))))
  let timer: NodeJS.Timeout | undefined
  let due = Number.POSITIVE_INFINITY
  let isRunning = false
  // The cache may lack writes of the former leader, or of a round that has failed.
  let mayBeStale = true

  const wake = (afterMs: number) => {
    const at = performance.now() + afterMs
    if (at >= due || signal.aborted) return
    due = at
    clearTimeout(timer)
    if (!isRunning) timer = setTimeout(round, afterMs)
  }

  async function round() {
    isRunning = true
    due = Number.POSITIVE_INFINITY
    try {
      if (mayBeStale) await objects.settle()
      mayBeStale = false
      const again = await controller.reconcile(control)
      await cache.reached(written(), CATCH_UP_MS)
      if (again !== undefined) wake(again)
    } catch (error) {
      if (!signal.aborted) console.error(`${controller.name}: ${messageOf(error)}`)
      mayBeStale = true
      wake(RETRY_MS)
    }
    isRunning = false
    if (due < Number.POSITIVE_INFINITY && !signal.aborted)
      timer = setTimeout(round, Math.max(0, due - performance.now()))
  }

  const stop = cache.subscribe((change) => {
    if (directories?.has(change.directory)) wake(SETTLE_MS)
    else if (!directories && !RESTLESS.has(change.directory)) wake(SETTLE_ALL_MS)
  })
  signal.addEventListener('abort', () => {
    stop()
    clearTimeout(timer)
  })
  wake(0)
}
