import * as fc from 'fast-check'
import type { Program } from '../simulator/process/load-program.ts'
import { checkSequence, type Outcome } from './check-sequence.ts'
import { randomSequence } from './random-sequence.ts'
import type { Sequence } from './sequence.ts'

const drawing = (seed: number) => ({ seed, numRuns: 1, unbiased: true })

export const sequenceOf = async (seed: number) =>
  (await fc.sample(randomSequence, drawing(seed)))[0] as Sequence

/** The shortest form of a seed's sequence that still breaks this rule. */
export async function shrink(seed: number, rule: string, program?: Program): Promise<Outcome> {
  // Many attempts differ only in a chance that changes nothing.
  const outcomes = new Map<string, Outcome>()
  const outcomeOf = async (sequence: Sequence) => {
    const key = JSON.stringify(sequence)
    const outcome = outcomes.get(key) ?? (await checkSequence(sequence, program))
    outcomes.set(key, outcome)
    return outcome
  }
  const breaks = async (sequence: Sequence) =>
    (await outcomeOf(sequence)).violations.some(([one]) => one === rule)
  const holds = fc.property(randomSequence, async (sequence) => !(await breaks(sequence)))
  let shortest = await sequenceOf(seed)
  const keepShortest = () => ({
    onAllRunsComplete({ counterexample }: fc.RunDetails<[Sequence]>) {
      shortest = counterexample?.[0] ?? shortest
    },
  })
  await fc.assert(holds, { ...drawing(seed), noDefaultPlugins: true, plugins: [keepShortest] })
  // fast-check leaves out whole episodes only.
  for (let at = shortest.steps.length - 1; at >= 0; at--) {
    const shorter = { ...shortest, steps: shortest.steps.toSpliced(at, 1) }
    if (await breaks(shorter)) shortest = shorter
  }
  return outcomeOf(shortest)
}

/** A failure, for a person to replay. */
export const describeFailure = (
  seed: number,
  { transcript, violations, text }: Outcome,
  lines = 15,
): string =>
  [
    `seed ${seed}; again: npm run bench -- sequences --seed ${seed}`,
    ...transcript.map((line) => `  ${line}`),
    ...[...new Map(violations)].map(([rule, facts]) => `✗ ${rule}: ${facts}`),
    ...(lines ? text.trimEnd().split('\n').slice(-lines) : []).map((line) => `  │ ${line.slice(0, 300)}`),
  ].join('\n')
