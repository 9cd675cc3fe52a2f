import type { Context } from '../../context/context.ts'
import { accountHint } from '../../decisions/failures/account-refusals.ts'
import { launchFailure } from '../../decisions/failures/launch-failure.ts'
import {
  addLoad,
  type CapacityOption,
  describeOption,
  isRuledOut,
  type Load,
  rankOptions,
} from '../../decisions/machines/capacity-options.ts'
import type { PlannedLaunch } from '../../decisions/machines/launch-plan.ts'
import { names } from '../../decisions/state/names.ts'
import { awsCode } from '../../platform/aws/errors.ts'
import { errorHint } from '../../platform/aws/explain-error.ts'
import { messageOf, UserError } from '../../runtime/errors.ts'
import { nodesAre } from '../../runtime/events.ts'
import { thisStep } from '../../runtime/next-step.ts'
import type { ChosenPool } from './choose-machines.ts'

/** Launches machines with one capacity option. @returns how many EC2 had capacity for */
type Launcher = (planned: PlannedLaunch, option: CapacityOption) => Promise<number>

/** A launch, with the prefix of its nodes' names. */
type NamedLaunch = PlannedLaunch & { readonly prefix: string }

interface CapacityRefusal {
  readonly option: CapacityOption
  readonly code: string
}

/**
 * Launches a pool's machines with one capacity option after another, as long as AWS has no capacity; each attempt is logged.
 * Any other refusal ends the attempts: another zone or type would not help.
 * @throws UserError when no option has capacity, or AWS refuses for another reason
 */
export async function tryCapacityOptions(
  context: Context,
  { pool, load, planned }: { pool: ChosenPool; load: Load; planned: NamedLaunch },
  launch: Launcher,
): Promise<void> {
  const refusals: CapacityRefusal[] = []
  let missing = planned
  let option: CapacityOption | undefined = planned.first
  while (option) {
    const { launched, code } = await tryOption(context, launch, missing, option)
    if (launched) reportLaunch(context, { ...missing, count: launched }, option)
    missing = { ...missing, firstIndex: missing.firstIndex + launched, count: missing.count - launched }
    if (!missing.count) return
    const refusal = { option, code }
    refusals.push(refusal)
    option = nextOption(pool, load, { refusals, refusal, missing })
    const next = option ? `trying ${describeOption(option)}` : 'no option is left'
    context.log.warning(`no capacity for ${rangeOf(nodesOf(missing))}: ${describeRefusal(refusal)}; ${next}`)
  }
  throw noCapacity(rangeOf(nodesOf(missing)), refusals, pool)
}

/** Returns how many machines EC2 launched, and the error code for the rest, for which it has no capacity. */
async function tryOption(
  { signal }: Context,
  launch: Launcher,
  planned: PlannedLaunch,
  option: CapacityOption,
): Promise<{ launched: number; code: string }> {
  try {
    return { launched: await launch(planned, option), code: 'InsufficientInstanceCapacity' }
  } catch (error) {
    // Another launch has failed, and stopped this one with its error.
    signal.throwIfAborted()
    const code = awsCode(error)
    const isAccount = accountHint(code, messageOf(error)) !== undefined
    if (error instanceof UserError && !isAccount) throw error
    if (launchFailure(code, messageOf(error)) !== 'no room') throw launchError(planned, option, error)
    return { launched: 0, code }
  }
}

/** The best option that no refusal rules out. The missing machines count in its zone from now on, not in the refused one. */
function nextOption(
  { capacity }: ChosenPool,
  load: Load,
  {
    refusals,
    refusal,
    missing: { count, copied },
  }: { refusals: readonly CapacityRefusal[]; refusal: CapacityRefusal; missing: PlannedLaunch },
): CapacityOption | undefined {
  addLoad(load, refusal.option.zone, -count)
  const next = rankOptions(capacity, load)
    .filter(({ zone }) => !copied || zone === copied.zone)
    .find((option) => !refusals.some((refused) => isRuledOut(option, refused.option, refused.code)))
  if (next) addLoad(load, next.zone, count)
  return next
}

const describeRefusal = ({ option, code }: CapacityRefusal) => `${describeOption(option)} (${code})`

function reportLaunch(context: Context, planned: NamedLaunch, option: CapacityOption): void {
  const market = option.capacityType === 'spot' ? 'spot ' : ''
  const launched = nodesOf(planned)
  context.log.info(
    `${rangeOf(launched)} in ${option.zone} (${market}${option.instanceType})`,
    nodesAre('launched', launched),
  )
}

/** `pr-42-agent-1 to pr-42-agent-4` */
const rangeOf = (nodes: readonly { name: string }[]) =>
  [...new Set([nodes[0]?.name, nodes.at(-1)?.name])].join(' to ')

const nodesOf = ({ prefix, role, firstIndex, count }: NamedLaunch) =>
  Array.from({ length: count }, (_, index) => ({ name: names.node(prefix, role, firstIndex + index) }))

const noCapacity = (machines: string, refusals: readonly CapacityRefusal[], { input, copied }: ChosenPool) =>
  new UserError(`no zone has capacity for ${machines}: ${refusals.map(describeRefusal).join('; ')}`, {
    code: 'no-capacity',
    hint: `Add instance types to ${input}${copied ? ', because a copy must stay in its zones' : ', add zones to subnet-ids'}, or try again later.`,
  })

function launchError(planned: PlannedLaunch, option: CapacityOption, cause: unknown): UserError {
  const hint =
    launchFailure(awsCode(cause), messageOf(cause)) === 'quota'
      ? 'The account has reached a quota, so another zone won’t help. Request an increase (Service Quotas, EC2, vCPUs), or choose smaller or fewer machines.'
      : (accountHint(awsCode(cause), messageOf(cause)) ??
        errorHint(cause) ??
        `Fix the error above, then run ${thisStep()} again.`)
  return new UserError(
    `EC2 refuses to launch ${planned.name}, ${describeOption(option)}: ${messageOf(cause)}`,
    { code: 'launch-refused', hint, cause },
  )
}
