import type { Context } from '../../../../context/context.ts'
import { readUserSettings } from '../../../../context/user-settings.ts'
import { configuredBy } from '../../../../decisions/failures/components.ts'
import type { MachineCounts } from '../../../../decisions/state/nodes.ts'
import { readSettings } from '../../../../platform/aws/settings.ts'
import { jobRedaction } from '../../../../platform/github/job-secrets.ts'
import { runUrl } from '../../../../platform/github/run-url.ts'
import { sourceOf } from '../../../../platform/machines/find-machines.ts'
import { parseSettings } from '../../../../settings/stored/kept-settings.ts'
import { requestedLabelsAndTaints } from '../../../../settings/values/labels-and-taints.ts'
import type { CheckContext } from './check-context.ts'
import { withoutStartupTaints } from './startup-taints.ts'

/** The context of checks and drills for a cluster in AWS. */
export function checkContextOf(context: Context, wanted?: MachineCounts): CheckContext {
  const { spec, runner, clock, log, signal } = context
  return {
    cluster: spec.clusterName,
    region: context.aws.region,
    standIns: context.aws.standIns,
    labelsAndTaints: withoutStartupTaints(requestedLabelsAndTaints(spec), spec.ciliumValues),
    wireguard: spec.wireguard,
    configured: configuredBy(spec),
    userSettings: () => readUserSettings(spec, context.env),
    redact: (text) => jobRedaction(context.env ?? {})(text),
    async links() {
      // The role of a job may only be allowed to verify.
      const stored = await readSettings(context.aws.ssm, spec.clusterName).catch(() => undefined)
      return stored === undefined ? undefined : parseSettings(stored)
    },
    backupTo: spec.backupTo,
    wanted,
    runner,
    clock,
    log,
    signal,
    runUrl: runUrl({ run: context.run.id, repository: context.run.repository }),
    whenBusy: spec,
    nodes: () => context.nodes(),
    balancer: async () => (await context.balancer())?.readState(context),
    canCutPower: (node) => sourceOf(node).power !== undefined,
    cutPower: async (instanceId) => sourceOf({ instanceId }).power?.cut(context.aws, instanceId),
    restorePower: async (instanceId) => sourceOf({ instanceId }).power?.restore(context.aws, instanceId),
  }
}
