import { builtinResources, type Resource, unservedResources } from '../store/resources.ts'

/** Query parameters that clients look up before they use them: kubectl checks for field validation and dry run. */
const query = (name: string) => ({ name, in: 'query', schema: { type: 'string', uniqueItems: true } })
const PATCH_PARAMETERS = [query('dryRun'), query('fieldManager'), query('fieldValidation'), query('force')]

const named = [...builtinResources, ...unservedResources]

const rootOf = ({ group, version }: Pick<Resource, 'group' | 'version'>) =>
  group ? `apis/${group}/${version}` : `api/${version}`

/** /openapi/v3: the URL of each group's description. */
export function openApiIndex() {
  const roots = [...new Set(named.map(rootOf))]
  return {
    paths: Object.fromEntries(roots.map((root) => [root, { serverRelativeURL: `/openapi/v3/${root}` }])),
  }
}

/** /openapi/v3/apis/GROUP/VERSION: paths and parameters, without schemas, so that clients use their own. */
export function openApiOf(root: string) {
  const served = named.filter((resource) => rootOf(resource) === root)
  if (served.length === 0) return undefined
  const operations = served.map((resource) => {
    const { group, version, kind } = resource
    const path = `/${root}/${resource.namespaced ? 'namespaces/{namespace}/' : ''}${resource.plural}/{name}`
    const patch = {
      parameters: PATCH_PARAMETERS,
      responses: { 200: { description: 'OK' } },
      'x-kubernetes-action': 'patch',
      'x-kubernetes-group-version-kind': { group, version, kind },
    }
    return [path, { patch }]
  })
  return {
    openapi: '3.0.0',
    info: { title: `${root} of the local cloud`, version: 'unversioned' },
    paths: Object.fromEntries(operations),
    components: { schemas: {} },
  }
}
