import type { NodeConfig } from '../config/node-config.ts'
import type { ApiClient, KubernetesObject } from '../kubernetes/api-client.ts'
import type { Component } from '../server/static-manifests.ts'
import type { Scale } from '../timing.ts'
import type { ChosenControlPlane } from './choose-control-plane.ts'

/** The control plane of a server: static pods on top of etcd that serve the API on 6443. */
export interface ControlPlane {
  kind: ChosenControlPlane['kind']
  /** Command of each static pod. A component with an empty command runs in another's process. */
  commands: Readonly<Record<Exclude<Component, 'etcd'>, readonly string[]>>
  /** Writes the configuration files for the commands. */
  prepare(): Promise<void>
  /** Objects that RKE2 creates or updates before its controllers start. */
  prerequisites: readonly KubernetesObject[]
  /** API paths of the CRDs among them. */
  kinds: readonly string[]
  /** Runs components inside RKE2's own process that have no static pod process. */
  accompany(signal: AbortSignal): void
}

export interface ControlPlaneContext {
  config: NodeConfig
  version: string
  speed: number
  scale: Scale
}

/** Creates a client of this server's API server with a client certificate from server/tls. */
export type ServerApi = (certificate: string) => ApiClient
