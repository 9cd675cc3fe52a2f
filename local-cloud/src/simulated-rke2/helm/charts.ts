import { existsSync } from 'node:fs'
import { dirname, join } from 'node:path'
import type { NodeConfig } from '../config/node-config.ts'
import { programFile } from '../program.ts'
import { defaultIngressController } from './ingress.ts'

/** Directory of a bundled chart; undefined when there is no such chart. */
export function chartDirectory(name: string): string | undefined {
  const directory = join(dirname(programFile()), 'charts', name)
  return /^[\w-]+$/.test(name) && existsSync(directory) ? directory : undefined
}

type ChartSettings = Pick<NodeConfig, 'cni' | 'ingressControllers' | 'disable'>

const NETWORKS = ['calico', 'canal', 'cilium', 'flannel', 'multus']
const INGRESS_CONTROLLERS = ['ingress-nginx', 'traefik']

const chosenControllers = ({ ingressControllers }: ChartSettings, release: string): readonly string[] =>
  ingressControllers.length ? ingressControllers : [defaultIngressController(release)]

/** The charts that this release installs with this configuration. */
export function bundledCharts(config: ChartSettings, release: string): string[] {
  const chosen = [...config.cni, ...chosenControllers(config, release)].map((name) => `rke2-${name}`)
  const optional = ['rke2-cilium', 'rke2-multus', ...INGRESS_CONTROLLERS.map((name) => `rke2-${name}`)]
  return [...optional.filter((name) => chosen.includes(name)), 'rke2-coredns', 'rke2-metrics-server'].filter(
    (name) => !config.disable.includes(name),
  )
}

/**
 * Names of manifests that RKE2 deletes: those that the configuration disables, the networks and ingress controllers that were not chosen, and two
 * components of k3s (rancher/rke2, pkg/cli/cmds/server.go; k3s-io/k3s, pkg/cli/cmds/nostage.go).
 */
export function disabledManifests(config: ChartSettings, release: string): Set<string> {
  const chosen = [...config.cni, ...chosenControllers(config, release)]
  return new Set([
    ...config.disable,
    ...[...NETWORKS, ...INGRESS_CONTROLLERS]
      .filter((name) => !chosen.includes(name))
      .flatMap((name) => [`rke2-${name}`, `rke2-${name}-crd`]),
    ...['coredns', 'servicelb'],
  ])
}

/** Only these run before there is a network, and on tainted servers. */
export const isBootstrapChart = (name: string): boolean => name === 'rke2-cilium' || name === 'rke2-coredns'
