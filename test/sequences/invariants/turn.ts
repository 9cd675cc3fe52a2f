import type { CommandLine } from '../../simulator/command-line.ts'
import type { Seen, SeenMachine } from '../../simulator/observe.ts'
import type { Result } from '../../simulator/play.ts'
import type { Requests } from './requests.ts'

/** One command, with all that a user could see of it. */
export interface Turn {
  /** With the options of its config file, where it has not typed them. */
  readonly line: CommandLine
  /** The command, also of an action: `up` for `uses cluster`. */
  readonly operation: string
  readonly before: Seen
  readonly after: Seen
  readonly result: Result
  /** What its dry run, or `plan`, has said just before. */
  readonly dryRun: Result | undefined
  /** What the user had asked for until this command, and with it. */
  readonly earlier: Requests
  readonly requests: Requests
  /** When their timers have shut machines down. */
  readonly expired: ReadonlyMap<string, number>
  /** Whether the message of the command before it has recommended it. */
  readonly isRecommended: boolean
  /** Whether AWS has throttled, failed or lagged while it ran. */
  readonly hasFaults: boolean
}

/** The rule that is broken, in words that are the same each time, and the facts. */
export type Violation = readonly [rule: string, facts: string]

export type Invariant = (turn: Turn) => Iterable<Violation>

const COMMANDS = {
  'load-images': 'load',
  cluster: 'up',
  teardown: 'down',
  'verify-ha': 'verify',
  'node-logs': 'logs',
}

export const operationOf = ({ command }: CommandLine): string => COMMANDS[command] ?? command

/** The machines of the command's cluster. */
export const own = ({ line }: Pick<Turn, 'line'>, { machines }: Seen): SeenMachine[] =>
  machines.filter(({ cluster }) => cluster === line.cluster)

const without = (some: readonly SeenMachine[], others: readonly SeenMachine[]) =>
  some.filter(({ instanceId }) => !others.some((other) => other.instanceId === instanceId))

export const launchedIn = ({ before, after }: Turn): SeenMachine[] => without(after.machines, before.machines)

export const goneIn = ({ before, after }: Turn): SeenMachine[] => without(before.machines, after.machines)

export const terminatedIn = (turn: Turn): SeenMachine[] =>
  goneIn(turn).filter(({ instanceId }) => !turn.expired.has(instanceId))

export const deletedIn = ({ before, after }: Pick<Turn, 'before' | 'after'>) =>
  before.resources.filter(({ id }) => !after.resources.some((other) => other.id === id))

export const isDryRun = ({ line, operation }: Pick<Turn, 'line' | 'operation'>): boolean =>
  operation === 'plan' || line.options['dry-run'] === 'true'

/** Whether the command has done its own work: the exit code of `-- false` is not about that. */
export const hasSucceeded = ({ result, line }: Pick<Turn, 'result' | 'line'>): boolean =>
  result.exitCode === 0 && line.options['dry-run'] !== 'true'

export const namesOf = (machines: readonly SeenMachine[]): string =>
  machines.map(({ name }) => name).join(', ')
