import { checkSequence } from '../test/sequences/check-sequence.ts'
import { OPERATIONS, SAMPLE, UNDISTURBED } from '../test/sequences/sample.ts'
import { describeFailure, sequenceOf, shrink } from '../test/sequences/search.ts'
import { loadProgram, type Program } from '../test/simulator/process/load-program.ts'

export { SAMPLE }

/** Greedily, few seeds that together finish every operation. */
function sampleOf(covered: ReadonlyMap<number, ReadonlySet<string>>, missing: readonly string[]): number[] {
  const left = [...covered].map(([seed, names]) => ({ seed, rest: missing.filter((one) => !names.has(one)) }))
  const [best] = left.toSorted((one, other) => one.rest.length - other.rest.length)
  return best && best.rest.length < missing.length ? [best.seed, ...sampleOf(covered, best.rest)] : []
}

/** What the sample has to finish, because the named sequences don't. */
async function operationsForSeeds(program: Program): Promise<string[]> {
  const covered: string[] = []
  for (const sequence of Object.values(UNDISTURBED))
    covered.push(...(await checkSequence(sequence, program)).covered)
  return OPERATIONS.filter((one) => !covered.includes(one))
}

function describeSample(covered: ReadonlyMap<number, Set<string>>, wanted: readonly string[]): string {
  const missing = wanted.filter((one) => !covered.values().some((names) => names.has(one)))
  return missing.length
    ? `never finished without a fault or a signal: ${missing.join(', ')}`
    : `a sample: ${sampleOf(covered, wanted).join(', ')}`
}

/** Plays the sequence of each seed. Prints the first one that breaks each rule, and in the end the seeds of all. */
export async function playSeeds(
  seeds: readonly number[],
  { source, shrinks, lines }: { source: string; shrinks: boolean; lines: number },
) {
  const program = await loadProgram(source)
  const [seconds, steps]: [number[], number[]] = [[], []]
  const broken = new Map<string, number[]>()
  const covered = new Map<number, Set<string>>()
  for (const seed of seeds) {
    const started = performance.now()
    const outcome = await checkSequence(await sequenceOf(seed), program)
    seconds.push((performance.now() - started) / 1000)
    steps.push(outcome.transcript.length)
    if (steps.length % 50 === 0) console.error(`${steps.length} of ${seeds.length}`)
    const rules = [...new Set(outcome.violations.map(([rule]) => rule))]
    if (!rules.length) covered.set(seed, outcome.covered)
    const isNew = rules.find((rule) => !broken.has(rule))
    for (const rule of rules) broken.set(rule, [...(broken.get(rule) ?? []), seed])
    if (isNew)
      console.error(
        `\n${describeFailure(seed, shrinks ? await shrink(seed, isNew, program) : outcome, lines)}`,
      )
  }
  for (const [rule, some] of broken) console.error(`✗ ${rule}: seeds ${some.join(', ')}`)
  if (covered.size > SAMPLE.length) console.error(describeSample(covered, await operationsForSeeds(program)))
  return { seconds, steps, failed: new Set([...broken.values()].flat()).size }
}
