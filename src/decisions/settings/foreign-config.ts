import type { YamlObject } from '../values/yaml-object.ts'

/** Names what a `config` really is, if it is another program's file. The actions for kind have an input of the same name. */
export function foreignConfigFault({ kind, apiVersion = '' }: YamlObject): string | undefined {
  if (typeof kind !== 'string') return undefined
  const group = String(apiVersion).split('/')[0] ?? ''
  const isKind = kind === 'Cluster' && ['', 'kind.x-k8s.io', 'kind.sigs.k8s.io'].includes(group)
  if (isKind || group === 'k3d.io')
    return `this is a configuration for ${isKind ? 'kind' : 'k3d'}. Use the inputs of rke2-action as keys, such as servers and agents: see docs/coming-from-kind.md`
  return `this is a manifest of the kind ${kind}. Use the inputs of rke2-action as keys, and pass Kubernetes objects as manifests`
}
