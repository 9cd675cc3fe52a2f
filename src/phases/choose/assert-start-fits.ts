import { ciliumValues, helmChartConfig } from '../../decisions/cilium/cilium-values.ts'
import { chartValues } from '../../decisions/node-config/chart-values.ts'
import { configText, serverConfig } from '../../decisions/node-config/rke2-config.ts'
import { storageManifest } from '../../decisions/node-config/storage.ts'
import type { ClusterSpec } from '../../decisions/settings/spec.ts'
import { excessBytes } from '../../platform/nodes/script.ts'
import { startFirstServer } from '../../platform/nodes/scripts.ts'
import { UserError } from '../../runtime/errors.ts'
import { step } from '../../runtime/next-step.ts'

/** Bytes for what is only known later: the names and addresses of the node, the load balancer and the parameters. */
const RESERVE = 500

/** @throws UserError if the settings that the first server gets in one command are too long for Run Command */
export function assertStartFits(spec: ClusterSpec, rke2Version: string): void {
  const config = serverConfig({ ...spec, rke2Version })
  const script = startFirstServer({
    node: { instanceId: '', name: '', privateIp: '' },
    config: configText(config),
    tokenParameter: '',
    ciliumManifest: helmChartConfig(ciliumValues(spec)),
    chartValues: chartValues(config, rke2Version, { inSandboxes: false }),
    storageManifest: storageManifest(spec, { region: '', tags: {} }, 'abort'),
  })
  const excess = excessBytes(script) + RESERVE
  if (excess > 0)
    throw new UserError(
      `cilium-values, rke2-config and the servers’ labels are together ${excess} bytes too long for the command that starts the first server`,
      {
        code: 'settings-too-long',
        hint: `Shorten them, or set the larger Cilium values with ${step('install-cilium')} once the cluster is running.`,
      },
    )
}
