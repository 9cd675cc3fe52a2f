import { goScalar } from '../values/go-scalar.ts'
import { readYaml, type Yaml, type YamlPath } from '../values/read-yaml.ts'
import { textForKubernetes } from '../values/write-yaml.ts'
import { isObject } from '../values/yaml-object.ts'

/** The documents of a manifest, and a text from which RKE2 reads the same. Values have Kubernetes' types, but labels and the like stay as written. */
export function readManifest(given: string): (Yaml & { text: string }) | { fault: string } {
  const written = readYaml(given)
  if ('fault' in written) return written
  const read = readYaml(given, (source, path, document) =>
    isText(written.documents[document]?.value, path) ? source : goScalar(source),
  )
  return 'fault' in read ? read : { ...read, text: textForKubernetes(given, read) }
}

/** The ends of paths at which Kubernetes accepts only text. */
const TEXT_IN_ALL =
  /(^|\/)(metadata\/(name|namespace)|(metadata\/(labels|annotations)|matchLabels|nodeSelector)\/[^/]+|env\/\d+\/value)$/

const TEXT_BY_KIND: ReadonlyMap<unknown, RegExp> = new Map([
  ['ConfigMap', /^data\/[^/]+$/],
  ['Service', /^spec\/selector\/[^/]+$/],
])

function isText(object: unknown, path: YamlPath): boolean {
  if (!isObject(object)) return false
  const { kind, items } = object
  if (kind === 'List' && path[0] === 'items' && Array.isArray(items))
    return isText(items[Number(path[1])], path.slice(2))
  // A schema has such names as keys, with flags and numbers below them.
  if (path.includes('openAPIV3Schema')) return false
  const place = path.map((key) => String(key).replaceAll('/', '_')).join('/')
  return TEXT_IN_ALL.test(place) || (TEXT_BY_KIND.get(kind)?.test(place) ?? false)
}
