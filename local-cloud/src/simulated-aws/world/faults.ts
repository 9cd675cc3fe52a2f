import {
  type CallFault,
  checkFaultMessage,
  checkFaultName,
  type InjectedFault,
  operationOf,
  partsOf,
  refusalMessage,
} from './fault.ts'
import { randomOf } from './random.ts'
import { randomFault } from './random-faults.ts'
import { isSeenByDryRun, type Refusal } from './refusals.ts'

/** A fault that was injected into a call or an event. */
export interface TriggeredFault {
  name: string
  /** Seed of the fault, or of the random faults that it is one of. */
  seed: number | undefined
  /** The number of the call of its operation, from 1; undefined for a fault that affects no API call. */
  call: number | undefined
}

/** `fault throttle:RunInstances injected into call 3 (seed 7)` */
export function formatFault({ name, seed, call }: TriggeredFault): string {
  const which = call === undefined ? '' : ` into call ${call}`
  return `fault ${name} injected${which}${seed === undefined ? '' : ` (seed ${seed})`}`
}

export interface Faults {
  /** @throws RangeError for an unknown fault or a count below 1 */
  inject(fault: InjectedFault): void
  /** Injects random faults, chosen by the seed, from now on. Calls of machines are left alone. */
  injectRandom(seed: number): void
  /** Removes all pending faults, and stops the random ones. */
  clear(): void
  /** Whether a fault of that name is due; if so, its count is reduced. */
  triggers(name: string): boolean
  /** The fault for the next call of an operation, if any, out of those that apply. Random faults spare the calls of machines. */
  nextCallFault(
    operation: string,
    can: { possible: readonly CallFault[]; byMachine: boolean },
  ): CallFault | undefined
  /** The error that AWS refuses a call of this operation with, if such a fault is due. */
  nextRefusal(operation: string, call: { isDryRun: boolean }): Refusal | undefined
  /** Whether a fault of that kind may still be injected. */
  mayTrigger(kind: CallFault): boolean
  pending(): InjectedFault[]
}

/** @param onFault is called for each injected fault */
export function createFaults(onFault: (fault: TriggeredFault) => void = () => {}): Faults {
  let left: (InjectedFault & { next: () => number })[] = []
  let randomSeed: number | undefined
  const calls = new Map<string, number>()
  /** Finds a fault that is due, and reduces its count. */
  const take = (matches: (fault: InjectedFault) => boolean, call?: number): InjectedFault | undefined => {
    const fault = left.find((one) => matches(one) && (one.seed === undefined || one.next() < 0.5))
    if (!fault) return undefined
    fault.count -= 1
    if (fault.count === 0) left = left.filter((one) => one !== fault)
    onFault({ name: fault.name, seed: fault.seed, call })
    return fault
  }
  const use = (name: string, call?: number) => take((one) => one.name === name, call) !== undefined
  return {
    inject({ name, count, seed, message }) {
      checkFault({ name, count, message })
      const same = left.find((one) => one.name === name && one.seed === seed && one.message === message)
      if (same) same.count += count
      else left.push({ name, count, seed, message, next: randomOf(`${seed} fault ${name}`) })
    },
    injectRandom(seed) {
      randomSeed = seed
    },
    clear() {
      left = []
      randomSeed = undefined
    },
    triggers: (name) => use(name),
    nextCallFault(operation, { possible, byMachine }) {
      const nth = calls.get(operation) ?? 0
      if (!byMachine) calls.set(operation, nth + 1)
      const named = possible.find((kind) => use(`${kind}:${operation}`, nth + 1))
      if (named || byMachine || randomSeed === undefined) return named
      const random = randomFault(randomSeed, { operation, nth }, possible)
      if (random) onFault({ name: `${random}:${operation}`, seed: randomSeed, call: nth + 1 })
      return random
    },
    nextRefusal(operation, { isDryRun }) {
      const codeOf = ({ name }: InjectedFault) => partsOf(name).argument.split('/')[1] ?? ''
      const fault = take(
        (one) =>
          partsOf(one.name).kind === 'refuse' &&
          operationOf(one.name) === operation &&
          (!isDryRun || isSeenByDryRun(codeOf(one))),
      )
      return fault && { code: codeOf(fault), message: refusalMessage(fault) ?? '' }
    },
    mayTrigger: (kind) => randomSeed !== undefined || left.some(({ name }) => partsOf(name).kind === kind),
    pending: () =>
      left.map(({ name, count, seed, message }) => ({
        name,
        count,
        ...(seed === undefined ? {} : { seed }),
        ...(message === undefined ? {} : { message }),
      })),
  }
}

function checkFault({ name, count, message }: InjectedFault): void {
  const problem = checkFaultName(name) ?? checkFaultMessage({ name, message })
  if (problem !== undefined) throw new RangeError(problem)
  if (!Number.isInteger(count) || count < 1) throw new RangeError(`count is ${count}; it must be 1 or more`)
}
