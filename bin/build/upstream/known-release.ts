import { chartMinors, readChartKeys } from '../../../src/decisions/cilium/cilium-chart.ts'
import { CHART_CRDS } from '../../../src/decisions/cilium/cilium-chart-crds.ts'
import { CHARTS, KEYS } from '../../../src/decisions/cilium/cilium-chart-keys.ts'
import { crdsOfMinor, READ_GROUPS, SOURCE_MINOR } from '../../../src/decisions/cilium/cilium-crds.ts'
import { type CiliumOptions, ciliumValues } from '../../../src/decisions/cilium/cilium-values.ts'
import { INGRESS_RULES } from '../../../src/decisions/network/port-matrix.ts'
import { ingressControllers } from '../../../src/decisions/rke2/ingress-controllers.ts'
import { CHART_SINCE, DISABLED_AT_WILL } from '../../../src/decisions/rke2/rke2-charts.ts'
import { KNOWN_RELEASES, numbersOf } from '../../../src/decisions/rke2/rke2-releases.ts'
import { rke2Keys } from '../../../src/decisions/rke2/rke2-settings.ts'
import type { YamlObject } from '../../../src/decisions/values/yaml-object.ts'
import { treeOfMinor } from './chart-keys.ts'
import type { Known } from './compare.ts'
import { VERIFIED_OBJECTS } from './gated-objects.ts'
import { linesOf, nameOfImage } from './read-release.ts'
import type { Setting } from './release.ts'

/** What the local cloud's own RKE2 has. */
export interface StandIn {
  /** With registry and tag. */
  readonly images: (version: string) => readonly string[]
  /** Texts of the systemd units, by name. */
  readonly units: Readonly<Record<string, string>>
}

/** Ports that charts open on machines, and that no other machine needs. */
const LOCAL_PORTS = [
  80, // Ingress, which the input `expose` opens.
  443,
  9234, // Probes of Cilium's operator
  9879, // and of its agent.
]

/** What the program archive contains. A teardown deletes only what uninstall-rke2.sh names. */
const PROGRAM_FILES = [
  'bin/rke2',
  'bin/rke2-killall.sh',
  'bin/rke2-uninstall.sh',
  'lib/systemd/system/rke2-agent.env',
  'lib/systemd/system/rke2-agent.service',
  'lib/systemd/system/rke2-server.env',
  'lib/systemd/system/rke2-server.service',
  'share/rke2/LICENSE.txt',
  'share/rke2/rke2-cis-sysctl.conf',
]

/** What fetch-cluster.py and cilium-rollout.py ask for. */
const CILIUM_OBJECTS = ['DaemonSet/cilium', 'Deployment/cilium-operator', 'ConfigMap/cilium-config']

/** Archives that install.sh imports. */
const ARCHIVES = ['core', 'cilium']

/** What the code knows about a release. @param version exact, such as v1.36.6+rke2r1 */
export function knownRelease(version: string, arch: string, standIn: StandIn): Known {
  const { minor = 0 } = numbersOf(version)
  const chartKeys = readChartKeys(KEYS)
  return {
    newestPatch: KNOWN_RELEASES[minor]?.newest,
    settings: settingsOf(version),
    ingressControllers: ['none', 'traefik', 'ingress-nginx'],
    charts: DISABLED_AT_WILL.filter((name) => (CHART_SINCE[name] ?? 0) <= minor),
    neededCharts: [
      'rke2-cilium',
      'rke2-coredns',
      ...ingressControllers({}, version).map((name) => `rke2-${name}`),
    ],
    cilium: {
      minors: chartMinors(version),
      charts: Object.fromEntries(
        Object.entries(CHARTS).map(([one, chart]) => [
          one,
          {
            version: chart,
            keys: treeOfMinor(chartKeys, Number(one)),
            crds: crdsOfMinor(CHART_CRDS, Number(one)),
          },
        ]),
      ),
      readGroups: READ_GROUPS,
      sourceMinor: SOURCE_MINOR,
      objects: CILIUM_OBJECTS,
    },
    gatedObjects: VERIFIED_OBJECTS,
    archives: ARCHIVES,
    ports: [
      ...INGRESS_RULES.flatMap(({ protocol, ports }) => (protocol === 'tcp' ? [ports] : [])),
      ...LOCAL_PORTS.map((port) => [port, port] as const),
    ],
    files: [
      `rke2.linux-${arch}.tar.gz`,
      ...ARCHIVES.map((name) => `rke2-images-${name}.linux-${arch}.tar.zst`),
    ],
    programFiles: PROGRAM_FILES,
    images: standIn.images(version).map(nameOfImage),
    units: Object.fromEntries(Object.entries(standIn.units).map(([name, text]) => [name, linesOf(text)])),
  }
}

/** The settings that a release has, by our data. Without a version, those of any release. */
export function settingsOf(version?: string): Record<string, Setting> {
  const { minor = 0, patch = 0 } = numbersOf(version ?? '')
  return Object.fromEntries(
    [...rke2Keys].flatMap(([name, { type, roles, since }]) =>
      type === 'k3s' || patch < (since.get(minor) ?? 0) ? [] : [[name, { takes: type, roles }]],
    ),
  )
}

const options: CiliumOptions = { hubble: true, wireguard: true, servers: 3, agents: 3, ciliumValues: {} }

/** Our values for Cilium's chart, for the kinds of cluster that differ. */
export const CILIUM_VALUES: Readonly<Record<string, YamlObject>> = {
  'of a new cluster': ciliumValues(options),
  'with one server, without Hubble and encryption': ciliumValues({
    ...options,
    ...{ hubble: false, wireguard: false, servers: 1, agents: 0 },
  }),
  'with Tailscale': ciliumValues({ ...options, mesh: 'tailscale' }),
}

/** Other network plugins, clouds, and the ingress controllers that a new cluster of this version does not have. */
export function isInstalled(chart: string, version: string): boolean {
  if (/calico|canal|flannel|multus|vsphere|harvester|ovirt|^rke2-cilium$/.test(chart)) return false
  const [, controller] = /^rke2-(ingress-nginx|traefik)$/.exec(chart) ?? []
  return !controller || ingressControllers({}, version).includes(controller)
}
