import type { ResolvedContext } from '../../context/context.ts'
import { ciliumSettings } from '../../decisions/cilium/cilium-settings.ts'
import { ciliumValuesHash } from '../../decisions/cilium/cilium-values.ts'
import { allOf } from '../../runtime/all-of.ts'
import { attempt } from '../../runtime/attempt.ts'
import { failuresOf, firstLineOf, UserError } from '../../runtime/errors.ts'
import { listNames } from '../../runtime/name-ranges.ts'
import { thisStep } from '../../runtime/next-step.ts'
import { storeSettings } from '../../settings/store-settings.ts'
import { readApplied, withApplied } from '../../settings/stored/applied-record.ts'
import { parseStored, settingsText } from '../../settings/stored/kept-settings.ts'

/** Error codes that blame the values. A slow rollout goes on by itself, and an AWS error says nothing about them. */
const BROKEN = ['cilium-broken', 'cilium-datapath-missing', 'component-crashes', 'component-missing']

const isBroken = (error: unknown) =>
  failuresOf(error).every((one) => one instanceof UserError && BROKEN.includes(one.code ?? ''))

/** The error without `concerns`: Cilium has worked with the unchanged settings, so only those that the evidence names are suspects. */
const withoutSuspects = (error: unknown) =>
  error instanceof UserError
    ? new UserError(error.message, { code: error.code, hint: error.hint, brief: error.brief, concerns: [] })
    : error

/**
 * Gives Cilium its earlier values again, if `error` shows that the new ones don't work. They are stored too, or the next run would bring the new ones back.
 * @param former the values of the HelmChartConfig before this run, if an agent worked with them
 * @param install applies the values of a context, and waits until they work
 * @returns what the run fails with
 */
export async function takeBack(
  context: ResolvedContext,
  { error, former }: { error: unknown; former: string | undefined },
  install: (context: ResolvedContext) => Promise<unknown>,
): Promise<unknown> {
  const { spec, log, signal, changes } = context
  const earlier = former ? attempt(() => ciliumSettings(former, spec)) : undefined
  if (!earlier || signal.aborted || !isBroken(error)) return error
  if (ciliumValuesHash({ ...spec, ...earlier }) === ciliumValuesHash(spec)) return error
  log.warning(`taking back Cilium’s new values: ${firstLineOf(error)}`)
  try {
    const { hubble, wireguard, ciliumValues } = earlier
    const { settings, pending } = parseStored(changes.after)
    const stored = { ...settings, hubble, wireguard, 'cilium-values': ciliumValues }
    // A failure to store must not keep the network down.
    const restored = install({ ...context, spec: { ...spec, ...earlier } })
    const text = withApplied(settingsText(stored, pending), readApplied(changes.after))
    await allOf([restored, storeSettings(context, text)])
  } catch (second) {
    const message = 'Cilium’s new values could not be taken back, for the reason below'
    return new AggregateError([error, new UserError(message, { code: 'cilium-not-taken-back' }), second])
  }
  const changed = changes.cilium.length ? ` (${listNames(changes.cilium)})` : ''
  return new AggregateError([
    ...failuresOf(error).map(withoutSuspects),
    new UserError(`The new values${changed} were taken back, and Cilium runs with the earlier ones again.`, {
      code: 'settings-rolled-back',
      hint: `The new values are not stored. Correct them, and run ${thisStep()} again.`,
    }),
  ])
}
