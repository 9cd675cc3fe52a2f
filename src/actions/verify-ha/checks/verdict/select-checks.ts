import * as z from 'zod'
import { dayFault, isOver } from '../../../../decisions/values/last-day.ts'
import { settingOf } from '../../../../runtime/next-step.ts'
import { isGate } from '../../report/gates.ts'
import { type Check, fail, notApplicable, notRun, skip } from './check.ts'

export const PROFILES = ['quick', 'local', 'standard', 'full'] as const

export interface Selection {
  /** Names of checks, `all`, `!name`; empty is all. */
  readonly checks: readonly string[]
  /** What `all` means: `quick` leaves out slow checks. A check that is named always runs, and some run only then. */
  readonly profile: (typeof PROFILES)[number]
  readonly skipChecks: readonly SkippedCheck[]
}

/**
 * @returns `selected`: the checks to run. `left`: those that the report lists as skipped, each with its entry in
 * `skip-checks` if it has one. `startsPods`: whether `connectivity` may start pods.
 */
export function selectChecks(
  { checks: items, profile, skipChecks }: Selection,
  checks: readonly Check[],
  now: number,
): { selected: Check[]; left: { check: Check; skipped?: SkippedCheck }[]; startsPods: boolean } {
  const excluded = items.filter((item) => item.startsWith('!')).map((item) => item.slice(1))
  const named = items.filter((item) => !item.startsWith('!') && item !== 'all')
  const isInProfile = ({ slow, pullsImages, onRequest, ifHardened }: Check) =>
    onRequest
      ? ifHardened && profile === 'full'
      : !(profile === 'quick' && slow) && !(profile === 'local' && pullsImages)
  const isSelected = (check: Check) =>
    !excluded.includes(check.name) &&
    (named.includes(check.name) || ((!named.length || items.includes('all')) && isInProfile(check)))
  const skippedBy = ({ name }: Pick<Check, 'name'>) =>
    skipChecks.find(({ check, until }) => check === name && !isOver(until, now))
  const expired = ({ name }: Check) => skipChecks.find(({ check }) => check === name)
  return {
    startsPods:
      (profile !== 'quick' || named.includes('pods')) &&
      !excluded.includes('pods') &&
      !skippedBy({ name: 'pods' }),
    selected: checks
      .filter((check) => isSelected(check) && !skippedBy(check))
      .map((check) => (check.ifHardened && !named.includes(check.name) ? onlyIfHardened(check) : check))
      .map((check) => (isGate(check.name) || named.includes(check.name) ? required(check) : check))
      .map((check) => withNote(check, expired(check))),
    left: checks
      .filter((check) => (!isSelected(check) && !check.onRequest) || skippedBy(check))
      .map((check) => {
        const skipped = skippedBy(check)
        return { check, ...(skipped ? { skipped } : {}) }
      }),
  }
}

/** A gate, and a check that was asked for by name, fails if it can't run. */
const required = (check: Check): Check => ({
  ...check,
  run: async (facts) => {
    const verdict = await check.run(facts)
    if (verdict.status !== 'skip' || !verdict.wayOut) return verdict
    const { status: _, detail, wayOut, ...found } = verdict
    const remedy = `${wayOut} To leave this check out, set ${settingOf('checks', `!${check.name}`)}.`
    // A new policy of the tests may take a moment to overrule the user's, so it is tried again briefly.
    return fail('could-not-run', `could not run: ${detail}`, remedy, {
      ...found,
      undecided: true,
      isAnswered: true,
    })
  },
})

const onlyIfHardened = (check: Check): Check => ({
  ...check,
  run: async (facts) =>
    (await facts.cluster()).hardened
      ? await check.run(facts)
      : skip('this cluster does not use RKE2’s CIS profile. Set checks: cis to test it anyway'),
})

/** Adds a warning to a check whose entry in skip-checks has expired. */
const withNote = (check: Check, expired: SkippedCheck | undefined): Check =>
  expired
    ? {
        ...check,
        run: async (facts) => {
          const verdict = await check.run(facts)
          const note = `skip-checks: ${check.name} was skipped until ${expired.until} (${expired.reason}), and runs again`
          return { ...verdict, notes: [...(verdict.notes ?? []), note] }
        },
      }
    : check

export const WITHOUT_CILIUM = notRun(
  'this cluster uses a network plugin other than Cilium',
  'With checks: pods, connectivity, the paths of pods are tested with any plugin.',
)

/** Skips a check if the cluster was created by another tool and has no Cilium: RKE2's default is Canal. */
export const ifApplicable = (check: Check): Check =>
  check.needsCilium
    ? {
        ...check,
        run: async (facts) => {
          const { cilium } = await facts.cluster()
          if (cilium.daemonset) return await check.run(facts)
          return check.onRequest ? WITHOUT_CILIUM : notApplicable(WITHOUT_CILIUM.detail)
        },
      }
    : check

/** A check that is skipped until a date. */
export interface SkippedCheck {
  readonly check: string
  /** The last day, YYYY-MM-DD in UTC. */
  readonly until: string
  readonly reason: string
}

const ENTRY = /^(?<check>\S+) until (?<until>[^\s:]+): *(?<reason>.+)$/

/**
 * One entry a line: `zones until 2027-03-01: this region has two zones`. A reason may contain commas.
 * @param faultOf returns what is wrong with the name of a check, or undefined
 */
export const skippedChecks = (faultOf: (name: string) => string | undefined) =>
  z
    .union([z.string(), z.array(z.string())], { error: 'must be text, with one check per line' })
    .transform((value, context): SkippedCheck[] => {
      const lines = (typeof value === 'string' ? value.split('\n') : value).map((line) => line.trim())
      return lines
        .filter((line) => line && line !== 'none')
        .map((line) => {
          const { check = '', until = '', reason = '' } = ENTRY.exec(line)?.groups ?? {}
          const fault = check
            ? (faultOf(check) ?? dayFault(until))
            : 'write the check, its last day and the reason: zones until 2027-03-01: this region has two zones'
          if (fault) context.addIssue(`"${line}": ${fault}`)
          return { check, until, reason }
        })
    })
