import * as z from 'zod'
import { dayFault, isOver } from '../../../../decisions/values/last-day.ts'
import { checked } from '../../../../decisions/values/values.ts'
import { yamlValue } from '../../../../decisions/values/yaml-object.ts'
import { firstLines } from '../../../../runtime/name-ranges.ts'
import { textOrFile } from '../../../../runtime/read-text-file.ts'
import { type Check, pass, type Verdict, warn } from './check.ts'

/** A key without a value is null in YAML. */
const requiredText = z
  .string({ error: ({ input }) => (input === undefined || input === null ? 'is required' : 'must be text') })
  .trim()
  .min(1, 'must not be empty')

const knownFailure = z.strictObject({
  check: z.enum(['connectivity', 'ports', 'conformance', 'cis', 'connectivity-test'], {
    error: 'must be connectivity, ports, conformance, cis or connectivity-test',
  }),
  /** Part of what failed, as the report shows it. `*` stands for any text. */
  pattern: requiredText,
  reason: requiredText,
  /** The last day, in UTC. */
  until: checked(dayFault),
})
export type KnownFailure = z.output<typeof knownFailure>

/** YAML with a list of known failures, or the path of such a file. */
export const knownFailures = z.string().transform((given, context): KnownFailure[] => {
  if (!given.trim()) return []
  const file = textOrFile(given)
  const read = 'fault' in file ? file : yamlValue(file.text)
  if ('fault' in read) {
    context.addIssue(read.fault)
    return []
  }
  const parsed = z
    .array(knownFailure, { error: 'must be a list of failures, each with check, pattern, reason and until' })
    .safeParse(read.value ?? [], { reportInput: true })
  for (const issue of parsed.error?.issues ?? []) context.addIssue(describeIssue(issue))
  return parsed.data ?? []
})

/** `failure 2: until: is required` */
function describeIssue(issue: z.core.$ZodIssue): string {
  const [index, ...rest] = issue.path
  const steps = index === undefined ? [] : [`failure ${Number(index) + 1}`, ...rest]
  const place = steps.length ? `${steps.join(': ')}: ` : ''
  if (issue.code === 'unrecognized_keys')
    return `${place}unknown key "${issue.keys.join('", "')}"; valid keys are ${Object.keys(knownFailure.shape).join(', ')}`
  return `${place}${issue.input === undefined && rest.length ? 'is required' : issue.message}`
}

/** Turns a failure into a warning if everything that failed is known, and a warning into a pass. */
export function withKnownFailures(check: Check, all: readonly KnownFailure[]): Check {
  const known = all.filter((entry) => entry.check === check.name)
  return known.length
    ? {
        ...check,
        run: async (facts) =>
          check.runKnowing?.(facts, known) ??
          applyKnownFailures(await check.run(facts), known, facts.context.clock.now()),
      }
    : check
}

export function applyKnownFailures(verdict: Verdict, known: readonly KnownFailure[], now: number): Verdict {
  const listed = 'failures' in verdict ? verdict.failures : undefined
  const failures = verdict.status === 'pass' ? [] : listed
  // Without a complete list, some of the failures may be new.
  if (!failures) return verdict
  const { others, notes, ...matched } = matchKnown(failures, known, now)
  const evidence = [...matched.evidence, ...(verdict.evidence ?? [])]
  const more = { ...verdict, evidence, notes }
  if (!('remedy' in verdict) || others.size) return more
  const detail = `${ONLY_KNOWN}: ${verdict.detail}`
  const kept = {
    evidence,
    notes,
    ...(verdict.figures && { figures: verdict.figures }),
    ...(verdict.untested && { untested: verdict.untested }),
  }
  return verdict.status === 'warn'
    ? pass(detail, kept)
    : warn('known-failures', detail, verdict.remedy, { ...kept, reducesAvailability: true })
}

export const ONLY_KNOWN = 'known failures only'

/** @param now in ms since the epoch. @returns the failures that no valid entry matches, and what to say about the entries */
export function matchKnown(failures: readonly string[], known: readonly KnownFailure[], now: number) {
  const matching = known.map((entry) => ({ entry, matched: failures.filter(matcherOf(entry.pattern)) }))
  const valid = matching.filter(({ entry, matched }) => matched.length && !isOver(entry.until, now))
  const explained = new Set(valid.flatMap(({ matched }) => matched))
  const others = new Set(failures.filter((failure) => !explained.has(failure)))
  return {
    others,
    notes: matching.flatMap(({ entry, matched }) => noteOn(entry, matched.length > 0, now) ?? []),
    evidence: [
      ...(valid.length ? firstLines([...others].map((failure) => `not known: ${failure}`)) : []),
      ...valid.map(({ entry }) => `known until ${entry.until}: ${entry.pattern} (${entry.reason})`),
    ],
  }
}

function noteOn({ pattern, until }: KnownFailure, fails: boolean, now: number): string | undefined {
  if (!fails) return `known-failures: "${pattern}" no longer fails. Remove the entry`
  return isOver(until, now)
    ? `known-failures: "${pattern}" was accepted until ${until}. Fix the failure, or set a later date`
    : undefined
}

function matcherOf(pattern: string): (text: string) => boolean {
  const parts = pattern.split('*').map((part) => part.replace(/[.+?^${}()|[\]\\]/g, '\\$&'))
  const expression = new RegExp(parts.join('.*'))
  return (text) => expression.test(text)
}
