import type { Context } from '../../context/context.ts'
import { missingCrds, waitsForGatewayApi } from '../../decisions/cilium/cilium-crds.ts'
import { ciliumFaults, ciliumValues, helmChartConfig } from '../../decisions/cilium/cilium-values.ts'
import { chartValues } from '../../decisions/node-config/chart-values.ts'
import { placementFaults } from '../../decisions/node-config/cilium-placement.ts'
import { configText, serverConfig } from '../../decisions/node-config/rke2-config.ts'
import { storageManifest } from '../../decisions/node-config/storage.ts'
import { installsGatewayApi } from '../../decisions/rke2/ingress-controllers.ts'
import { removedArguments } from '../../decisions/rke2/removed-arguments.ts'
import { unknownRelease } from '../../decisions/rke2/rke2-releases.ts'
import { mergeSettings, serverInput, tooNewSettings } from '../../decisions/rke2/rke2-settings.ts'
import { clusterTags } from '../../decisions/state/tags.ts'
import { userTags } from '../../decisions/state/user-tags.ts'
import { excessBytes } from '../../platform/nodes/script.ts'
import { startFirstServer } from '../../platform/nodes/scripts.ts'
import { UserError } from '../../runtime/errors.ts'
import { creatingStep } from '../../runtime/next-step.ts'
import type { ClusterSpec } from '../../settings/table/spec.ts'
import { CHART_KEYS, releaseFaults } from '../../settings/validate/rke2-faults.ts'
import { findUnknownKeys, unknownKeysWarning } from '../../settings/validate/unknown-keys.ts'

const rke2Files = (spec: ClusterSpec) => ({
  'rke2-config': spec.rke2Config,
  'rke2-server-config': spec.rke2ServerConfig,
  'rke2-agent-config': spec.rke2AgentConfig,
})

/** A line for each input with settings that this release of RKE2 would ignore or fail on, because it does not have them yet or no longer. */
export function versionFaults(spec: ClusterSpec, version: string): string[] {
  const ofCharts = releaseFaults(
    mergeSettings(spec.rke2Config, spec.rke2ServerConfig),
    spec.manifests,
    version,
  )
  const faults = Object.entries(rke2Files(spec)).map(([input, file]): [string, string[]] => [
    input,
    [
      ...tooNewSettings(file, version),
      ...removedArguments(file, version),
      ...(input === serverInput(spec.rke2ServerConfig, ...CHART_KEYS) ? ofCharts : []),
    ],
  ])
  faults.push(['cilium-values', ciliumFaults(spec, version)])
  return faults.flatMap(([input, found]) => (found.length ? `${input}: ${found.join('; ')}` : []))
}

/** @throws UserError with the faults of `versionFaults` */
export function assertSettingsKnown(spec: ClusterSpec, version: string): void {
  const lines = versionFaults(spec, version)
  if (lines.length)
    throw new UserError(lines.join('\n'), {
      code: 'settings-unsupported',
      hint: `The settings were checked against RKE2 ${version}. Change the setting, or create the cluster with another rke2-version.`,
    })
}

/** Warns of a release that this code was not checked against. */
export function warnOfUnknownRelease({ spec, log }: Pick<Context, 'spec' | 'log'>, version: string): void {
  const own = [...Object.values(rke2Files(spec)), spec.ciliumValues]
  const hasOwn = own.some((settings) => Object.keys(settings).length > 0)
  const unknown = unknownRelease(version, hasOwn)
  if (unknown) log.warning(`rke2-version: ${unknown}`)
}

/** Names the keys that are accepted only because the release is newer than our tables. Call it once `versionFaults` has found nothing. */
export function warnOfUnknownKeys({ spec, log }: Pick<Context, 'spec' | 'log'>, version: string): void {
  const warning = unknownKeysWarning(findUnknownKeys(spec), version)
  if (warning) log.warning(warning)
}

/** @throws UserError for Cilium values with which no node of a new cluster would become ready. Some work once the cluster runs. */
export function assertCiliumStarts({ spec, log }: Pick<Context, 'spec' | 'log'>, version: string): void {
  const missing = missingCrds(ciliumValues(spec), version)
  if (missing.length)
    throw new UserError(`cilium-values: ${missing.join('; ')}, which a new cluster doesn’t have`, {
      code: 'cilium-crds-missing',
      hint: `Remove it for now. Once the cluster is running, install the CRDs, restore the value and run ${creatingStep('install-cilium')}.`,
    })
  const misplaced = placementFaults(spec, version)
  if (misplaced.length)
    throw new UserError(`cilium-values: ${misplaced.join('; ')}`, { code: 'cilium-unschedulable' })
  if (waitsForGatewayApi(spec.ciliumValues))
    log.warning(
      `cilium-values: gatewayAPI.enabled has no effect at first, because Cilium’s operator looks for the Gateway API CRDs only at startup. ${gatewayCrdsAdvice(spec, version)}, run kubectl -n kube-system rollout restart deployment cilium-operator`,
    )
}

/** Nobody should apply CRDs that one of RKE2's charts owns, and from v1.37 an admission policy denies older ones. */
function gatewayCrdsAdvice(spec: ClusterSpec, version: string): string {
  const servers = mergeSettings(spec.rke2Config, spec.rke2ServerConfig)
  return installsGatewayApi(servers, version)
    ? 'RKE2 installs them after Cilium, so don’t install your own. Once the cluster is running'
    : 'A new cluster has none. After installing them'
}

/** Bytes for what is only known later: the names and addresses of the node, the load balancer and the parameters. */
const RESERVE = 500

/** @throws UserError if the settings that the first server gets in one command are too long for Run Command */
export function assertStartFits({ spec, aws, run, clock }: Context, rke2Version: string): void {
  const owner = { cluster: spec.clusterName, run: run.id, repository: run.repository, expiresAt: clock.now() }
  const tags = clusterTags({ ...owner, customTags: userTags(spec.tags) })
  const config = serverConfig({ ...spec, rke2Version })
  const script = startFirstServer({
    node: { instanceId: '', name: '', privateIp: '' },
    config: configText(config),
    tokenParameter: '',
    ciliumManifest: helmChartConfig(ciliumValues(spec)),
    chartValues: chartValues(config, rke2Version, { inSandboxes: false }),
    storageManifest: storageManifest(spec, { region: aws.region, tags, rke2Version }, 'abort'),
  })
  const excess = excessBytes(script) + RESERVE
  if (excess > 0)
    throw new UserError(
      `cilium-values, rke2-config, tls-san${spec.storage === 'ebs' ? ', the tags for EBS volumes' : ''} and the servers’ labels are together ${excess} bytes too long for the command that starts the first server`,
      {
        code: 'settings-too-long',
        hint: `Shorten them, or set the larger Cilium values with ${creatingStep('install-cilium')} once the cluster is running.`,
      },
    )
}
