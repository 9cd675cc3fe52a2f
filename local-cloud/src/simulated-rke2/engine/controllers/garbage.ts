import type { KubeObject, OwnerReference } from '../kubernetes.ts'
import { apiVersionOf, builtinResources, directoryOf, type Resource } from '../store/resources.ts'
import type { Controller } from './controller.ts'

interface Found {
  resource: Resource
  object: KubeObject
}

const KINDS = new Set(builtinResources.map((resource) => `${apiVersionOf(resource)}/${resource.kind}`))

/** Objects whose owners have all been deleted. Owners of an unsupported kind count as existing. */
export function ownerless(objects: readonly KubeObject[]): KubeObject[] {
  const uids = new Set(objects.map(({ metadata }) => metadata.uid))
  const isMissing = ({ apiVersion, kind, uid }: OwnerReference) =>
    KINDS.has(`${apiVersion}/${kind}`) && !uids.has(uid)
  return objects.filter(({ metadata }) => {
    const owners = metadata.ownerReferences ?? []
    return owners.length > 0 && owners.every(isMissing) && !metadata.deletionTimestamp
  })
}

/** The garbage collector: deletes dependents of deleted owners. */
export const garbage: Controller = {
  name: 'garbage-collector-controller',
  watches: undefined,
  async reconcile(control) {
    const all = builtinResources.flatMap((resource) =>
      control.cache.list(directoryOf(resource)).map((object): Found => ({ resource, object })),
    )
    const left = new Set(ownerless(all.map(({ object }) => object)))
    for (const { resource, object } of all) if (left.has(object)) await control.delete(resource, object)
    return undefined
  },
}
