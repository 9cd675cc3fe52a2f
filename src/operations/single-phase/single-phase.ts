import type { Context } from '../../context/context.ts'
import { storeSettings } from '../../context/resolve-settings.ts'
import { passOnImages } from '../../features/container-images/phases/load-images.ts'
import { inviteMachines } from '../../features/own-machines/phases/invite-machines.ts'
import { undoInterruptedSave } from '../../features/saves/phases/resume-original.ts'
import { bootstrapFirstServer } from '../../phases/bootstrap-first-server.ts'
import { installCilium } from '../../phases/install-cilium.ts'
import { joinAgents } from '../../phases/join-agents.ts'
import { joinServers } from '../../phases/join-servers.ts'
import { readSurvivingNodes } from '../../phases/known-clusters.ts'
import { storeRegistries } from '../../phases/nodes/install-on.ts'
import { provisionNodes } from '../../phases/provision-nodes.ts'
import type { Parsed } from '../../runtime/inputs.ts'
import { step } from '../../runtime/next-step.ts'
import type { Operation, Plan } from '../frame/operation.ts'
import { type CostOutput, estimateAndReportCost } from '../frame/outputs.ts'

const PHASES = {
  'invite-machines': inviteMachines,
  'provision-nodes': provisionNodes,
  'bootstrap-first-server': bootstrapFirstServer,
  'join-servers': joinServers,
  'join-agents': joinAgents,
  'install-cilium': installCilium,
} as const

export type PhaseName = keyof typeof PHASES

/** A single phase of `up`, as an action. */
export const singlePhase = (name: PhaseName): Operation<Parsed, Plan, CostOutput> => ({
  name,
  mayBeMissing: true,
  isShort: () => true,
  async plan(context, inputs) {
    const { log, spec } = context
    if (name === 'provision-nodes') await readSurvivingNodes(context)
    if (spec.teardown !== 'never' && !hasTeardown(inputs))
      log.notice(
        `teardown: ${spec.teardown} applies only to the root action. Use actions/teardown to delete this cluster`,
      )
    return { steps: [] }
  },
  work(_plan, inputs, kit) {
    // It stores the settings itself, after its checks.
    if (name === 'provision-nodes')
      return {
        phases: [undoInterruptedSave, provisionNodes],
        alongside: (context) => estimateAndReportCost(context, kit),
        mayDelete: hasTeardown(inputs),
      }
    if (name === 'invite-machines') return { phases: [inviteMachines, warnWithoutKey, storeSettings] }
    if (name === 'join-servers' || name === 'join-agents')
      return {
        phases: [storeIfStarted, PHASES[name], passOnImages(name === 'join-agents' ? 'agent' : 'server')],
      }
    // Some settings of the first server can't be changed later, so those that it fails with are not stored.
    return {
      phases:
        name === 'bootstrap-first-server' ? [PHASES[name], storeSettings] : [storeIfStarted, PHASES[name]],
    }
  },
})

/** Only `provision-nodes` without a name has, as its cluster goes with the job. */
const hasTeardown = ({ given }: Parsed) => 'teardown' in given

/** For the next step, which may not have the same inputs. A mistyped name must leave nothing. */
async function storeIfStarted(context: Context): Promise<void> {
  if (!(await context.nodes()).servers.length) return
  await storeSettings(context)
  await storeRegistries(context)
}

/** The machines would find out only after they have joined. */
async function warnWithoutKey({ spec, log }: Context): Promise<void> {
  if (spec.mesh !== 'tailscale' || spec.tailscaleKey) return
  log.warning(
    `machines that are not in your tailnet yet need an auth key. Store the key in Parameter Store and run ${step('invite-machines', { 'tailscale-key': '/edge/tailscale-key' })}`,
  )
}
