import { findChain, settingsToPassOn, withChainSettings } from '../../context/chain.ts'
import type { Context } from '../../context/context.ts'
import { type Phases, runPhases } from '../../context/phase.ts'
import { storeSettings } from '../../context/resolve-settings.ts'
import { isIsolated } from '../../decisions/settings/backups.ts'
import { proveBackups, renewBackups } from '../../features/backups/phases/take-backup.ts'
import { passOnImages } from '../../features/container-images/phases/load-images.ts'
import { planImages } from '../../features/container-images/phases/with-images.ts'
import { reportReady } from '../../features/local/phases/on-runner.ts'
import { bootstrapFirstServer } from '../../phases/bootstrap-first-server.ts'
import { endCordons, warnAboutEmptyVolumes } from '../../phases/cluster.ts'
import { installCilium } from '../../phases/install-cilium.ts'
import { joinAgents } from '../../phases/join-agents.ts'
import { joinServers } from '../../phases/join-servers.ts'
import { holdOnFailure } from '../../phases/lifetime/hold.ts'
import { storeRegistries } from '../../phases/nodes/install-on.ts'
import { finishRemovals } from '../../phases/remove-nodes.ts'
import { currentCloud } from '../../platform/aws/cloud.ts'
import { type Chain, updateJobCluster } from '../../platform/github/job-clusters.ts'
import type { Env } from '../../platform/github/job-files.ts'
import type { Kit } from '../../runtime/define-action.ts'
import type { Parsed } from '../../runtime/inputs.ts'
import { step } from '../../runtime/next-step.ts'
import { openApiAccess } from '../frame/api-access.ts'
import type { Operation, Plan } from '../frame/operation.ts'
import { prepareWorkloads } from '../up/prepare-workloads.ts'

type PhaseKit = Kit<'kubeconfig-path'>

/** The phases of each action. In a chain they include what `up` does between them. */
const PHASES_OF = {
  // Some settings of the first server can't be changed later, so they are stored only once it has started with them.
  'bootstrap-first-server': () => [bootstrapFirstServer, storeSettings],
  'join-servers': (chain) => [
    storeIfStarted,
    ...(chain && !chain.isNew ? [finishRemovals, joinServers, endCordons] : [joinServers]),
    passOnImages('server'),
  ],
  'join-agents': () => [storeIfStarted, joinAgents, passOnImages('agent')],
  'install-cilium': (chain, kit) => [
    storeIfStarted,
    ...(chain
      ? [(context: Context) => finishStart(context, chain, kit)]
      : [installCilium, (context: Context) => prepareWorkloads(context, { isNew: false })]),
  ],
} satisfies Record<string, (chain: Chain | undefined, kit: PhaseKit) => Phases>

export type PhaseName = keyof typeof PHASES_OF

/** A phase of `up` that follows provision-nodes, as an action. */
export const singlePhase = (
  name: PhaseName,
  env: Env,
): Operation<Parsed, Plan & { readonly chain: Chain | undefined }, 'kubeconfig-path'> => ({
  name,
  mayBeMissing: true,
  finishes: ['creation'],
  tolerates: ['removal', 'drill', 'settings'],
  isShort: () => true,
  prepare: async (context, requested) => withChainSettings(requested, findChain(context, env, 'provisioned')),
  async plan(context) {
    const { changes, log, spec } = context
    const chain = findChain(context, env, 'provisioned')
    if (spec.teardown !== 'never' && !chain)
      log.notice(
        `teardown: ${spec.teardown} does not apply to this step. Use actions/teardown to delete this cluster`,
      )
    if (!chain && spec.backupTo && changes?.changed.some((line) => line.startsWith('backup-')))
      log.warning(
        `this step only stores the settings of backups. To give them to the servers, run ${step('backup')}`,
      )
    return { steps: [], chain }
  },
  work: ({ chain }, { given }, kit) => ({
    phases: [
      // Only the post step that runs first still has the lease, so it is the one to say what a failure has left.
      async () => chain && kit.note({ existedBefore: !chain.isLeftOnFailure }),
      ...PHASES_OF[name](chain, kit),
    ],
    onSuccess: async ({ changes, clock, spec }) =>
      chain &&
      updateJobCluster(env, spec.clusterName, {
        chain: {
          ...chain,
          settings: { ...chain.settings, ...settingsToPassOn(changes?.chosen ?? {}, given) },
          ...(name === 'install-cilium' && { stage: 'started', readyAt: clock.now() }),
        },
      }),
    startsRecording: name === 'install-cilium',
    onFailure: holdOnFailure,
  }),
})

/** Cilium, and all that `up` does from there to the verification. */
async function finishStart(context: Context, { isNew }: Chain, kit: PhaseKit): Promise<void> {
  const { changes, spec } = context
  const phases = isIsolated(spec)
    ? []
    : [installCilium, renewBackups, ...(isNew ? [] : [warnAboutEmptyVolumes])]
  await runPhases(spec.images.length ? (await planImages(context))(phases) : phases, context)
  await proveBackups(context)
  const missing = await prepareWorkloads(context, { isNew })
  const { endsWithJob } = currentCloud()
  // On AWS only on request: a job's later steps may rely on a KUBECONFIG of their own.
  if (endsWithJob || 'api-access' in (changes?.chosen ?? {})) await openApiAccess(context, kit)
  if (endsWithJob) await reportReady(context, missing)
}

/** Stores the settings for the next step, which may not have the same inputs. Not without a server: a mistyped name must leave nothing. */
async function storeIfStarted(context: Context): Promise<void> {
  if (!(await context.nodes()).servers.length) return
  await storeSettings(context)
  await storeRegistries(context)
}
