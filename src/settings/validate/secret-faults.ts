import { at } from '../../decisions/cilium/cilium-rules.ts'
import { valuesContentOf } from '../../decisions/cilium/cilium-values.ts'
import { type FoundSecret, findSecrets } from '../../decisions/values/find-secrets.ts'
import type { YamlObject } from '../../decisions/values/yaml-object.ts'
import type { InputError, Settings } from '../table/settings.ts'
import { objectsIn } from '../values/manifests.ts'

const IN_SECRET = 'Create a Kubernetes Secret with kubectl once the cluster runs, and refer to that'
const ON_NODE = 'Let the script fetch it, or send it on the stdin of exec, which is encrypted'
const OPEN_URL = 'Use a server that admits these machines by their addresses'

const INSTEAD: Readonly<Record<string, string>> = {
  'cilium-values': IN_SECRET,
  manifests: IN_SECRET,
  'node-setup': ON_NODE,
  'node-groups': ON_NODE,
  'artifact-url': OPEN_URL,
  'channel-url': OPEN_URL,
  'address-url': OPEN_URL,
  'tailscale-key': 'Store the key in Parameter Store, and give the name of that parameter',
}

/**
 * Refuses secrets in what the user gives: settings appear in Run Command's history, in user data, in tags and in logs. Only `registries` goes
 * through Parameter Store. What a cluster has already stored is not refused, so that a run can replace it.
 */
export function secretFaults({ registries: _, manifests = {}, ...others }: Partial<Settings>): InputError[] {
  const found = [
    ...Object.entries(others).map(([input, value]) => ({ input, secrets: findSecrets(value) })),
    { input: 'manifests', secrets: objectsIn(manifests).flatMap(findInObject) },
  ]
  return found.flatMap(({ input, secrets }) =>
    secrets.map(({ path, kind }) => ({
      input,
      message: `${path.length ? `${path.join('.')} ` : ''}has ${kind}, which others in the AWS account could read. ${INSTEAD[input] ?? 'Remove it'}`,
    })),
  )
}

function findInObject(object: YamlObject): FoundSecret[] {
  const { kind, spec } = object
  // Its descriptions have examples.
  if (kind === 'CustomResourceDefinition') return []
  const path = [`${kind}/${at(object, 'metadata.name')}`]
  // One in a List, which the validation of a file lets pass.
  if (kind === 'Secret' && object['apiVersion'] === 'v1') return [{ path, kind: 'a secret' }]
  const values = valuesContentOf(object)
  const parsed =
    'value' in values ? { ...object, spec: { ...Object(spec), valuesContent: values.value } } : object
  return findSecrets(parsed, path)
}
