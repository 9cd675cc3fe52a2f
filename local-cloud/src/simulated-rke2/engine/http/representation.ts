import type { KubeObject } from '../kubernetes.ts'
import { notServed } from '../store/api-error.ts'
import { apiVersionOf, type Resource } from '../store/resources.ts'
import { tableColumns, tableRow } from './tables.ts'

export type IncludeObject = 'None' | 'Metadata' | 'Object'

/** The response format: complete objects, their metadata, or rows of a table. */
export interface Representation {
  one(object: KubeObject): unknown
  list(objects: readonly KubeObject[], metadata: ListMeta): unknown
}

interface ListMeta {
  resourceVersion: string
}

const META = 'meta.k8s.io/v1'
const partial = ({ metadata }: KubeObject) => ({ kind: 'PartialObjectMetadata', apiVersion: META, metadata })

/** Media types for complete objects in JSON, i.e. without an `as=` parameter. */
const WHOLE = /^(application\/json|application\/\*|\*\/\*)(;(?!as=)|$)/

/** Selects the first supported format of the Accept header. @throws ApiError 406 when none is supported */
export function representationFor(
  resource: Resource,
  accept: string,
  include: IncludeObject,
): Representation {
  for (const choice of (accept || '*/*').replaceAll(' ', '').split(',')) {
    if (/^application\/json;as=Table\b/.test(choice)) return asTable(resource, include)
    if (WHOLE.test(choice)) return fullObject(resource)
  }
  throw notServed(`responses of type ${accept}`, 406)
}

const fullObject = (resource: Resource): Representation => ({
  one: (object) => object,
  list: (items, metadata) => ({
    kind: `${resource.kind}List`,
    apiVersion: apiVersionOf(resource),
    metadata,
    items,
  }),
})

function asTable(resource: Resource, include: IncludeObject): Representation {
  const columnDefinitions = tableColumns(resource.kind)
  const row = (object: KubeObject) => ({
    cells: tableRow(object, new Date()),
    ...(include === 'Metadata' && { object: partial(object) }),
    ...(include === 'Object' && { object }),
  })
  const table = (objects: readonly KubeObject[], metadata: ListMeta) => ({
    kind: 'Table',
    apiVersion: META,
    metadata,
    columnDefinitions,
    rows: objects.map(row),
  })
  return {
    one: (object) => table([object], { resourceVersion: object.metadata.resourceVersion ?? '' }),
    list: table,
  }
}
