import { at } from '../../decisions/cilium/cilium-rules.ts'
import { isOpenBetweenNodes } from '../../decisions/network/ports-between-nodes.ts'
import { dropsNginx, ingressControllers, ingressFaults } from '../../decisions/rke2/ingress-controllers.ts'
import { CHART_SINCE } from '../../decisions/rke2/rke2-charts.ts'
import { numbersOf } from '../../decisions/rke2/rke2-releases.ts'
import { type Rke2Settings, serverInput, tooNewSettings } from '../../decisions/rke2/rke2-settings.ts'
import { contains } from '../../decisions/values/cidr.ts'
import { compact } from '../../runtime/compact.ts'
import type { TextFiles } from '../../runtime/text-files.ts'
import { allSettings, type InputError, type Settings } from '../table/settings.ts'
import { chartConfigsIn } from '../values/manifests.ts'
import { awsLoginFaults } from './aws-login-faults.ts'

export const RKE2_FILES = ['rke2-config', 'rke2-server-config', 'rke2-agent-config'] as const
const MAX_BYTES = 30_000

/** Settings of RKE2 that don't fit the other inputs. */
export function rke2Faults(settings: Partial<Settings>): InputError[] {
  const servers = { ...settings['rke2-config'], ...settings['rke2-server-config'] }
  return compact([
    ...RKE2_FILES.flatMap((input) =>
      fileFaults(settings[input] ?? {}, settings).map((message) => ({ input, message })),
    ),
    ...releaseFaults(servers, settings.manifests ?? {}, settings['rke2-version']).map((message) => ({
      input: serverInput(settings['rke2-server-config'], ...CHART_KEYS),
      message,
    })),
    ...(['tls-san', ...RKE2_FILES] as const)
      .filter((input) => JSON.stringify(settings[input] ?? '').length > MAX_BYTES)
      .map((input) => ({
        input,
        message: `has more than ${MAX_BYTES} bytes, which don’t fit into a node’s command`,
      })),
    ...dnsFaults(servers, settings),
    ...awsLoginFaults(settings),
    settings['cloud-provider'] === 'aws' &&
      String(servers['enable-servicelb']) === 'true' && {
        input: serverInput(settings['rke2-server-config'], 'enable-servicelb'),
        message:
          '"enable-servicelb" and cloud-provider: aws would both serve Services of type LoadBalancer. Remove one of them',
      },
  ])
}

/** The keys that `releaseFaults` finds fault with. */
export const CHART_KEYS = ['ingress-controller', 'disable']

/** Settings of servers that this release refuses or ignores, because of the charts that it has. */
export const releaseFaults = (servers: Rke2Settings, manifests: TextFiles, version?: string): string[] => [
  ...ingressFaults(servers, version),
  ...chartConfigFaults(servers, manifests, version),
]

/** Refuses a `cluster-dns` outside of `service-cidr`: pods would query an address that no Service has. */
function dnsFaults(servers: Rke2Settings, settings: Partial<Settings>): InputError[] {
  const range = settings['service-cidr'] ?? allSettings.shape['service-cidr'].parse(undefined)
  return [servers['cluster-dns'] ?? []]
    .flat()
    .map(String)
    .filter((address) => !contains(range, `${address}/32`))
    .map((address) => ({
      input: serverInput(settings['rke2-server-config'], 'cluster-dns'),
      message: `"cluster-dns" is ${address}, which is not in service-cidr ${range}. Remove it, and RKE2 chooses the address`,
    }))
}

/** Settings of RKE2 that don't fit the version, the image or other settings. Skipped in actions without these inputs. */
function fileFaults(file: Rke2Settings, settings: Partial<Settings>): string[] {
  const { image, machines, hubble, 'cilium-values': ciliumValues } = settings
  const isStandard = machines !== 'own' && image !== undefined && !image.startsWith('ami-')
  const domain = file['cluster-domain']
  const domainOfHubble = at(ciliumValues ?? {}, 'hubble.peerService.clusterDomain')
  return [
    ...tooNewSettings(file, settings['rke2-version']),
    ...embeddedRegistryFaults(file, settings),
    ...(file['etcd-s3-config-secret'] && s3Settings(settings).length
      ? [
          `RKE2 ignores the Secret in "etcd-s3-config-secret" when ${s3Settings(settings).join(', ')} is set too. Move those settings into the Secret`,
        ]
      : []),
    ...Object.entries(POLICY_INPUTS).flatMap(([key, input]) => {
      if (!file[key] || settings[input] || settings['node-setup'] || !isStandard) return []
      return [
        `"${key}" names a file that the standard images don’t have. Write yours with node-setup, or set ${input} instead`,
      ]
    }),
    ...(hubble && domain && domainOfHubble && domain !== domainOfHubble
      ? [
          `"cluster-domain" is ${domain}, and hubble.peerService.clusterDomain in cilium-values is ${domainOfHubble}. Remove the Hubble value, which is set automatically`,
        ]
      : []),
  ]
}

/** Rules for the registry by which nodes share images. Skipped in actions without the inputs for machines or registries. */
function embeddedRegistryFaults(file: Rke2Settings, settings: Partial<Settings>): string[] {
  const { machines, image, registries } = settings
  if (String(file['embedded-registry']) !== 'true') return []
  const ports = settings['ports-between-nodes']
  if (machines !== 'own' && image !== undefined && !isOpenBetweenNodes(5001, ports ?? []))
    return ['"embedded-registry" needs port 5001 between nodes. Add 5001 to ports-between-nodes']
  return registries !== undefined && !/\bmirrors\b/.test(registries)
    ? ['"embedded-registry" has no effect without mirrors in registries, such as mirrors: { "*": {} }']
    : []
}

/** Settings of RKE2 that name a file on the servers, with the inputs that write one. */
const POLICY_INPUTS = {
  'audit-policy-file': 'audit-policy',
  'pod-security-admission-config-file': 'pod-security',
} as const

/** The settings of snapshots in S3 that a Secret would have (k3s-io/k3s, pkg/etcd/s3/s3.go). */
const s3Settings = (settings: Partial<Settings>): string[] =>
  Object.keys({ ...settings['rke2-config'], ...settings['rke2-server-config'] }).filter((key) =>
    /^etcd-s3-(?!config-secret|retention)/.test(key),
  )

/** Each HelmChartConfig in `manifests` whose chart a cluster of this version would not have: RKE2 ignores it. */
function chartConfigFaults(servers: Rke2Settings, manifests: TextFiles, version = ''): string[] {
  const { minor } = numbersOf(version)
  if (minor === undefined) return []
  return chartConfigsIn(manifests).flatMap((chart) => {
    const reason = whyNotInstalled(chart, servers, version, minor)
    return reason ? `manifests have a HelmChartConfig for ${chart}, ${reason}, or remove it` : []
  })
}

function whyNotInstalled(
  chart: string,
  servers: Rke2Settings,
  version: string,
  minor: number,
): string | undefined {
  const has = (key: string, item: string) => [servers[key] ?? []].flat().map(String).includes(item)
  const since = CHART_SINCE[chart] ?? 0
  if (minor < since) return `which RKE2 ${version} does not have yet. Choose v1.${since}`
  if (has('disable', chart)) return 'which "disable" turns off. Enable the chart'
  if (/^rke2-multus/.test(chart) && !has('cni', 'multus'))
    return 'which RKE2 does not install. Set cni: [multus, cilium]'
  const [, controller] = /^rke2-(ingress-nginx|traefik)(?:-crd)?$/.exec(chart) ?? []
  if (!controller || ingressControllers(servers, version).includes(controller)) return undefined
  // The advice keeps a controller that the user has chosen, as the default one.
  const chosen = ['traefik', 'ingress-nginx'].find((one) => has('ingress-controller', one))
  const first = chosen ?? (controller === 'ingress-nginx' && dropsNginx(version) && 'traefik')
  const choice = first ? `[${first}, ${controller}]` : controller
  return `which RKE2 ${version} does not install. Set ingress-controller: ${choice}`
}
