import type { TextFiles } from '../../runtime/text-files.ts'
import type { ClusterSpec } from '../../settings/table/spec.ts'
import { objectsIn } from '../../settings/values/manifests.ts'
import { at } from '../cilium/cilium-rules.ts'
import type { FailurePolicy } from '../rke2/failure-policy.ts'
import { writeYaml } from '../values/write-yaml.ts'
import type { YamlObject } from '../values/yaml-object.ts'
import { type CloudPlace, ebsController } from './ebs-controller.ts'
import { EBS_CLASS, ebsChart } from './ebs-storage.ts'
import { LOCAL_PROVISIONER, localPathStorage } from './local-path-storage.ts'
import { serverConfig } from './rke2-config.ts'

/** The manifest of the storage that a new cluster gets; empty without one. */
export const storageManifest = (spec: ClusterSpec, place: CloudPlace, policy: FailurePolicy): string =>
  storageObjects(spec, place, policy)
    .map((object) => writeYaml(object, { lineWidth: 0, aliasDuplicateObjects: false }))
    .join('---\n')

function storageObjects(spec: ClusterSpec, place: CloudPlace, policy: FailurePolicy): object[] {
  const own = ownStorageClass(spec)
  if (spec.storage === 'ebs') {
    const names = storageClasses(spec.manifests).map((one) => at(one, 'metadata.name'))
    // Helm does not install a chart whose objects exist.
    const chart = ebsChart(names.includes(EBS_CLASS) ? 'none' : own ? 'another' : 'default', policy)
    return [chart, ...ebsController(spec.clusterName, place)]
  }
  if (spec.storage === 'none' || own) return []
  return localPathStorage(String(serverConfig(spec)['system-default-registry'] ?? 'docker.io'))
}

/** The StorageClass in the user’s manifests that takes precedence: a default one, or one of the provisioner that we would install. */
export function ownStorageClass({ storage, manifests }: Pick<ClusterSpec, 'storage' | 'manifests'>) {
  const own = storageClasses(manifests).find(
    (one) => isDefault(one) || (storage === 'local' && one['provisioner'] === LOCAL_PROVISIONER),
  )
  return own && String(at(own, 'metadata.name'))
}

const storageClasses = (manifests: TextFiles) =>
  objectsIn(manifests).filter(({ kind }) => kind === 'StorageClass')

const isDefault = (storageClass: YamlObject) =>
  Object.entries(at(storageClass, 'metadata.annotations') ?? {}).some(
    ([key, value]) =>
      /^storageclass\.(beta\.)?kubernetes\.io\/is-default-class$/.test(key) && value === 'true',
  )
