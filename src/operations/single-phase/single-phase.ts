import type { Context } from '../../context/context.ts'
import type { Phases } from '../../context/phase.ts'
import { storeSettings } from '../../context/resolve-settings.ts'
import type { PHASES } from '../../decisions/settings/setting.ts'
import { passOnImages } from '../../features/container-images/phases/load-images.ts'
import { invite } from '../../features/own-machines/invite.ts'
import { undoInterruptedSave } from '../../features/saves/phases/resume-original.ts'
import { bootstrapFirstServer } from '../../phases/bootstrap-first-server.ts'
import { installCilium } from '../../phases/install-cilium.ts'
import { joinAgents } from '../../phases/join-agents.ts'
import { joinServers } from '../../phases/join-servers.ts'
import { readSurvivingNodes } from '../../phases/known-clusters.ts'
import { holdOnFailure } from '../../phases/lifetime/hold.ts'
import { storeRegistries } from '../../phases/nodes/install-on.ts'
import { provisionNodes } from '../../phases/provision-nodes.ts'
import type { Parsed } from '../../runtime/inputs.ts'
import type { Operation, Plan } from '../frame/operation.ts'
import { type CostOutput, estimateAndReportCost } from '../frame/outputs.ts'

export type PhaseName = (typeof PHASES)[number]
type SinglePhase = Operation<Parsed, Plan, CostOutput>

/** A single phase of `up`, as an action. */
const singlePhase = (name: string, phases: Phases): SinglePhase => ({
  name,
  mayBeMissing: true,
  finishes: ['creation'],
  tolerates: ['removal', 'drill', 'settings'],
  isShort: () => true,
  plan: planPhase,
  work: () => ({ phases, onFailure: holdOnFailure }),
})

export const singlePhases: Record<PhaseName, SinglePhase> = {
  'invite-machines': invite,
  'provision-nodes': {
    ...singlePhase('provision-nodes', []),
    finishes: ['save', 'creation', 'drill'],
    repairsRoles: true,
    plan: (context, inputs) => readSurvivingNodes(context).then(() => planPhase(context, inputs)),
    work: (_plan, inputs, kit) => ({
      // provisionNodes stores the settings itself, after its checks.
      phases: [undoInterruptedSave, provisionNodes],
      duringPhases: (context) => estimateAndReportCost(context, kit),
      onFailure: holdOnFailure,
      explainsFailure: true,
      mayDelete: hasTeardown(inputs),
    }),
  },
  // Some settings of the first server can't be changed later, so they are stored only once it has started with them.
  'bootstrap-first-server': singlePhase('bootstrap-first-server', [bootstrapFirstServer, storeSettings]),
  'join-servers': singlePhase('join-servers', [storeIfStarted, joinServers, passOnImages('server')]),
  'join-agents': singlePhase('join-agents', [storeIfStarted, joinAgents, passOnImages('agent')]),
  'install-cilium': singlePhase('install-cilium', [storeIfStarted, installCilium]),
}

async function planPhase({ log, spec }: Context, inputs: Parsed): Promise<Plan> {
  if (spec.teardown !== 'never' && !hasTeardown(inputs))
    log.notice(
      `teardown: ${spec.teardown} applies only to the root action. Use actions/teardown to delete this cluster`,
    )
  return { steps: [] }
}

/** True for an unnamed `provision-nodes` step, whose cluster is deleted when the job ends. */
const hasTeardown = ({ given }: Parsed) => 'teardown' in given

/** Stores the settings for the next step, which may not have the same inputs. Not without a server: a mistyped name must leave nothing. */
async function storeIfStarted(context: Context): Promise<void> {
  if (!(await context.nodes()).servers.length) return
  await storeSettings(context)
  await storeRegistries(context)
}
