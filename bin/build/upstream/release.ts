import type { ChartTree } from './chart-tree.ts'
import type { NeededCrds } from './needed-crds.ts'

/** What a release of RKE2 has, as far as this code depends on it. */
export interface Release {
  /** v1.36.6+rke2r1 */
  readonly version: string
  /** Settings of config.yaml, by name. */
  readonly settings: Readonly<Record<string, Setting>>
  /** Values of the setting ingress-controller. */
  readonly ingressControllers: readonly string[]
  /** Charts that RKE2 deploys or deletes. */
  readonly charts: readonly string[]
  readonly cilium: CiliumChart
  /** Images in each archive, such as core and cilium, without registry and tag. */
  readonly images: Readonly<Record<string, readonly string[]>>
  /** Why Helm could not render a chart that a new cluster gets, by the chart's name. */
  readonly unrendered: Readonly<Record<string, string>>
  /** Images of the charts that a new cluster gets, without registry and tag. */
  readonly chartImages: readonly string[]
  /** Their CRDs, webhooks, APIServices, policies and workloads. */
  readonly gatedObjects: readonly string[]
  /** Ports that those charts open on the machines. */
  readonly ports: readonly number[]
  /** Files of the release, from its checksum list. */
  readonly files: readonly string[]
  /** Files that the program archive puts below /usr/local. */
  readonly programFiles: readonly string[]
  /** Lines of the systemd units, by name. */
  readonly units: Readonly<Record<string, readonly string[]>>
}

export interface Setting {
  readonly takes: 'flag' | 'text' | 'number' | 'duration' | 'list'
  readonly roles: 'both' | 'server' | 'agent'
}

interface CiliumChart {
  /** 1.20.400 */
  readonly version: string
  /** The keys of its values. */
  readonly keys: ChartTree
  readonly crds: NeededCrds
  /** Our values rendered with the chart, by what they are for. */
  readonly rendered: Readonly<Record<string, Rendered>>
}

/** Helm's error, or the objects. */
export type Rendered = { readonly fault: string } | { readonly objects: readonly string[] }
