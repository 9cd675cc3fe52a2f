import type { KubeObject } from '../kubernetes.ts'
import { builtin, builtinResources, directoryOf } from '../store/resources.ts'
import type { Control, Controller } from './controller.ts'

const SERVICE_ACCOUNT: KubeObject = {
  apiVersion: 'v1',
  kind: 'ServiceAccount',
  metadata: { name: 'default' },
}

/** Deletes the contents of a terminating namespace. Returns true when it is empty. */
async function empty(control: Control, namespace: string): Promise<boolean> {
  const inside = builtinResources
    .filter(({ namespaced }) => namespaced)
    .map((resource) => ({ resource, objects: control.cache.list(`${directoryOf(resource)}${namespace}/`) }))
    .filter(({ objects }) => objects.length > 0)
  for (const { resource, objects } of inside)
    for (const object of objects)
      if (!object.metadata.deletionTimestamp) await control.delete(resource, object)
  return inside.length === 0
}

/** Creates the default service account of each namespace, and removes terminating namespaces when they are empty. */
export const namespace: Controller = {
  name: 'namespace-controller',
  watches: undefined,
  async reconcile(control) {
    const accounts = new Set(
      control.list('serviceaccounts').map(({ metadata }) => `${metadata.namespace}/${metadata.name}`),
    )
    for (const object of control.list('namespaces')) {
      const { name, deletionTimestamp } = object.metadata
      if (!deletionTimestamp) {
        if (!accounts.has(`${name}/default`))
          await control.create(builtin('serviceaccounts'), SERVICE_ACCOUNT, name)
      } else if (await empty(control, name)) {
        const finalize = (current: KubeObject) => ({
          ...current,
          spec: { ...(current.spec as object), finalizers: [] },
        })
        await control.update(builtin('namespaces'), object, finalize, 'finalize')
      }
    }
    return undefined
  },
}
