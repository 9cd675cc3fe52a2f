import {
  versionFaults,
  warnOfUnknownKeys,
  warnOfUnknownRelease,
} from '../../actions/provision-nodes/validate-for-version.ts'
import { makeSpace } from '../../actions/verify-ha/checks/disk.ts'
import type { Context, ResolvedContext } from '../../context/context.ts'
import { closedPorts } from '../../decisions/node-config/closed-ports.ts'
import { type ConfigChange, changeText } from '../../decisions/node-config/config-change.ts'
import { dropsNginx, keepsIngress, needsNginxArchive } from '../../decisions/rke2/ingress-controllers.ts'
import { mergeSettings, serverInput } from '../../decisions/rke2/rke2-settings.ts'
import type { Role } from '../../decisions/state/nodes.ts'
import { lifecycleFor } from '../../phases/machine-lifecycle.ts'
import { sourceFor } from '../../platform/machines/find-machines.ts'
import { answersOf } from '../../platform/nodes/node-failure.ts'
import { throwAll, UserError } from '../../runtime/errors.ts'
import { firstLines, formatNames, groupLines } from '../../runtime/name-ranges.ts'
import { assertSnapshotsCanArrive } from '../backups/snapshot-settings.ts'
import { systemFaults } from '../own-machines/system-checks.ts'
import { FIXED_KEYS, fixedSettingFaults } from './fixed-settings.ts'
import type { RunningNode, UpgradePlan } from './upgrade-plan.ts'
import { chartSettings, checkSettings, checkSpace, checkSystem } from './upgrade-scripts.ts'
import { spaceFaults } from './upgrade-space.ts'

interface Proposal {
  readonly running: readonly RunningNode[]
  /** Exact. */
  readonly version: string
  readonly config: Readonly<Record<Role, ConfigChange>>
  readonly plan: UpgradePlan
}

/**
 * Checks the settings of a cluster against the version that it is about to get, and warns of what creation would warn of. Changes nothing.
 * @returns whether the nodes need the archive with the images of ingress-nginx
 * @throws UserError, or an AggregateError with all faults, among them that of `plan`
 */
export async function validateUpgrade(
  context: ResolvedContext,
  proposal: Proposal,
): Promise<{ withNginx: boolean }> {
  const { spec } = context
  const { running, version, config, plan } = proposal
  const servers = mergeSettings(spec.rke2Config, spec.rke2ServerConfig)
  const keeps = keepsIngress(servers, version)
  const asksCharts = keeps || FIXED_KEYS.some((key) => config.server.keys.includes(key))
  const [charts, overridden, full, tooOld, unsuitable] = await Promise.all([
    asksCharts ? fetchChartSettings(context, running) : undefined,
    findOverrides(context, proposal),
    findFullDisks(context, proposal),
    findOldSystems(context, proposal),
    'steps' in plan && plan.steps.length ? lifecycleFor(spec).findUnsuitable?.(context, version) : [],
  ])
  const keepsNginx = keeps && charts?.ingress === 'ingress-nginx'
  const kept = keepsNginx && !dropsNginx(version) ? { 'ingress-controller': ['ingress-nginx'] } : {}
  const mustChoose =
    keepsNginx &&
    dropsNginx(version) &&
    !running.some((one) => one.node.role === 'server' && dropsNginx(one.version))
  const lines = [
    ...versionFaults({ ...spec, rke2ServerConfig: { ...spec.rke2ServerConfig, ...kept } }, version),
    ...fixedSettingFaults(config.server, charts ?? {}, spec.serviceCidr).map(
      ({ key, message }) => `${serverInput(spec.rke2ServerConfig, key)}: ${message}`,
    ),
  ]
  throwAll([
    ...('error' in plan ? [new UserError(plan.error, { code: 'upgrade-refused', hint: plan.hint })] : []),
    ...(mustChoose ? [nginxEnds(spec.clusterName, version)] : []),
    ...asError(
      lines,
      'settings-unsupported',
      `Pass the corrected settings to the upgrade to RKE2 ${version}. Nothing was changed.`,
    ),
    ...asError(
      overridden,
      'settings-overridden',
      'Remove the keys from these files, because RKE2 reads them after config.yaml. Nothing was changed.',
    ),
    ...asError(full, 'disk-full', `${makeSpace()} Nothing was changed.`),
    ...asError(tooOld, 'machines-unsuitable', 'Nothing was changed.'),
    ...(unsuitable ?? []),
  ])
  await assertSnapshotsCanArrive(context)
  warnOfEffects(context, proposal)
  return { withNginx: needsNginxArchive({ ...servers, ...kept }, version) }
}

const asError = (lines: readonly string[], code: string, hint: string) =>
  lines.length ? [new UserError(lines.join('\n'), { code, hint })] : []

const nginxEnds = (cluster: string, version: string) =>
  new UserError(`${cluster} runs ingress-nginx, which RKE2 ${version} supports only alongside Traefik`, {
    code: 'ingress-choice-required',
    hint: 'Set ingress-controller in rke2-server-config. The value traefik replaces ingress-nginx, and [traefik, ingress-nginx] keeps both while you migrate (docs.rke2.io, "Ingress NGINX to Traefik Migration Guide").',
  })

/** @throws UserError if no server answers */
async function fetchChartSettings({ runner }: Context, running: readonly RunningNode[]) {
  const outcomes = await runner.run(chartSettings(), nodesWith('server', running))
  const answered = outcomes.filter(({ ok }) => ok)
  return answersOf(answered.length ? answered : outcomes)[0]
}

const nodesWith = (role: Role, running: readonly RunningNode[]) =>
  running.map(({ node }) => node).filter((node) => node.role === role)

/** A line for each file that would override a new setting, with the nodes that have it. A node that does not answer is left to the checks. */
async function findOverrides({ runner }: Context, { running, config }: Proposal): Promise<string[]> {
  const outcomes = await Promise.all(
    (['server', 'agent'] as const).map(async (role) => {
      const [text, nodes] = [changeText(config[role]), nodesWith(role, running)]
      return text && nodes.length ? await runner.run(checkSettings(text), nodes) : []
    }),
  )
  const found = outcomes
    .flat()
    .flatMap((one) => (one.ok ? one.answer.faults.map((fault) => ({ fault, name: one.node.name })) : []))
  return [...new Set(found.map(({ fault }) => fault))].map(
    (fault) => `${formatNames(found.filter((one) => one.fault === fault).map(({ name }) => name))}: ${fault}`,
  )
}

/** A line for the nodes that have no room for the version. A node that does not answer is left to the checks. */
async function findFullDisks({ runner }: Context, { running, version }: Proposal): Promise<string[]> {
  const nodes = running.filter((one) => one.version !== version).map(({ node }) => node)
  const outcomes = nodes.length ? await runner.run(checkSpace(version), nodes) : []
  const remarks = outcomes.flatMap((one) =>
    one.ok ? spaceFaults(one.answer).map((what) => ({ name: one.node.name, what })) : [],
  )
  return firstLines(groupLines(remarks))
}

/** A line for the nodes whose system is too old for the version. A node that does not answer is left to the checks. */
async function findOldSystems({ runner }: Context, { running, version }: Proposal): Promise<string[]> {
  const behind = running.filter((one) => one.version !== version)
  const nodes = behind.map(({ node }) => node)
  const outcomes = nodes.length ? await runner.run(checkSystem(), nodes) : []
  const remarks = outcomes.flatMap((one, at) =>
    one.ok
      ? systemFaults(one.answer, version, behind[at]?.version).map((what) => ({ name: one.node.name, what }))
      : [],
  )
  return firstLines(groupLines(remarks))
}

function warnOfEffects({ spec, log }: Context, { running, version, config }: Proposal): void {
  if (running.some((one) => one.version !== version)) warnOfUnknownRelease({ spec, log }, version)
  warnOfUnknownKeys({ spec, log }, version)
  if (sourceFor(spec).hasSecurityGroups && config.server.keys.length)
    for (const closed of closedPorts(spec)) log.warning(closed)
  if (config.server.values['profile'] === 'cis' && !spec.podSecurity)
    log.warning(
      'profile: cis enforces the restricted Pod Security Standard, so a pod that violates it can’t restart after its node is drained. Exempt a namespace first: kubectl label namespace NAME pod-security.kubernetes.io/enforce=privileged',
    )
}
