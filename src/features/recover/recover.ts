import type { VerifyInputs } from '../../actions/verify-ha/verify-inputs.ts'
import type { ResolvedContext } from '../../context/context.ts'
import { permitRecovery } from '../../context/destroy.ts'
import { runPhase, runPhases } from '../../context/phase.ts'
import { withRunningVersions } from '../../context/running-versions.ts'
import { operate } from '../../operations/operate.ts'
import { numbered, type Operation, type Plan } from '../../operations/operation.ts'
import { clusterPhases } from '../../operations/run-start.ts'
import { confirmProtection } from '../../phases/lifetime/ensure-protection.ts'
import { lifecycleFor } from '../../phases/machine-lifecycle.ts'
import { sourceFor } from '../../platform/machines/find-machines.ts'
import type { ActionIo } from '../../runtime/define-action.ts'
import { throwAll, UserError } from '../../runtime/errors.ts'
import type { Parsed } from '../../runtime/inputs.ts'
import { plain } from '../../runtime/markdown-table.ts'
import { settingOf, thisStep } from '../../runtime/next-step.ts'
import { pluralize } from '../../runtime/pluralize.ts'
import { passOnImages } from '../container-images/load-images.ts'
import { recoveryPhases } from './recovery-phases.ts'
import { type RecoveryPlan, recoveryPlan } from './recovery-plan.ts'
import { describeLoss, describeRecovery } from './recovery-text.ts'
import { assertReplaceable, describeReplacementQuota, findReplacementQuotas } from './replacement-quotas.ts'
import { surveyServers } from './survey-servers.ts'

type RecoverInputs = Parsed<VerifyInputs> & {
  confirm?: string | undefined
  'dry-run': boolean
  /** The output `steps` that a person has just confirmed. No other reset is done. */
  confirmedSteps?: string
}

/** Brings back a cluster without a quorum. Without a confirmation it only shows how. */
export async function runRecover(inputs: RecoverInputs, io: ActionIo): Promise<void> {
  const { confirm, confirmedSteps, 'dry-run': dryRun } = inputs
  const recover: Operation<RecoverInputs, Plan & { recovery: RecoveryPlan; lacksQuota: boolean }> = {
    name: 'recover',
    intent: 'recover',
    finishes: ['removal'],
    tolerates: ['creation', 'drill', 'settings'],
    async plan(context) {
      const plan = await runPhase('recover', context, planRecovery)
      const { notes, steps } = plan
      await io.summary(
        [
          `### Recovery of ${context.spec.clusterName}`,
          '',
          ...notes.map((text) => `- ${plain(text)}`),
          '',
          ...numbered(steps.map(plain)),
          '',
        ].join('\n'),
      )
      if (plan.recovery.reset && confirmedSteps && confirmedSteps !== JSON.stringify(steps))
        throw new UserError(
          'nothing was changed: the state of the servers has changed since the confirmation prompt',
          { code: 'plan-outdated', hint: `Run ${thisStep()} again.` },
        )
      return plan
    },
    work: ({ recovery, lacksQuota }) => ({
      phases: [
        (context) => runPhases(recoveryPhases(recovery, permitRecovery(context, confirm)), context),
        ...(lacksQuota ? [assertReplaceable] : []),
        // Only after the recovery can an API tell which version the replacements need.
        async (context) => runPhases(clusterPhases, await withRunningVersions(context)),
        passOnImages(),
      ],
      verify: inputs,
      onSuccess: confirmProtection,
    }),
  }
  const { steps } = await operate(recover, { ...inputs, 'dry-run': dryRun || !confirm }, io)
  if (!dryRun && !confirm && steps.length)
    throw new UserError('nothing was changed: a recovery requires confirmation', {
      code: 'confirmation-required',
      hint: `Run ${thisStep()} again with ${settingOf('confirm', String(inputs.given['cluster-name']))}.`,
    })
}

/** @throws UserError if the quorum can come back, or it is unknown where the newest data are */
async function planRecovery(context: ResolvedContext) {
  context.log.info('checking the data on every server')
  const survey = await surveyServers(context)
  const recovery = recoveryPlan(survey)
  if ('error' in recovery)
    throw new UserError(recovery.error, { code: 'recovery-refused', hint: recovery.hint })
  // The survivors and their replacements would otherwise be refused only after the reset.
  throwAll((await lifecycleFor(context.spec).findUnsuitable?.(context)) ?? [])
  const working = survey.inspected.filter((server) => server.healthy || server === recovery.source)
  const missing = context.spec.servers - working.length - recovery.outdated.length
  const steps = describeRecovery(recovery, { missing, isInvited: sourceFor(context.spec).isInvited })
  const { servers, agents } = await context.nodes()
  const lost = context.spec.agents - agents.filter(({ leaving }) => !leaving).length
  if (lost > 0) steps.push(`replace ${pluralize(lost, 'agent')}`)
  for (const { name, leaving } of [...agents, ...servers])
    if (leaving) steps.push(`finish the removal of ${name}`)
  const quotas = missing > 0 || lost > 0 ? await findReplacementQuotas(context) : []
  const notes = [...describeLoss(recovery), ...quotas.map(describeReplacementQuota)]
  return { recovery, steps, notes, lacksQuota: quotas.length > 0 }
}
