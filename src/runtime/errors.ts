import { withoutAwsCommands } from './advice.ts'

/** The line of a key in a file of the repository. `file` is relative to the checkout. */
export interface Place {
  readonly key: string
  readonly file: string
  readonly line: number
  /** What is wrong there, if that is certain. */
  readonly fault?: string
}

/** What is wrong with one input or setting. */
export interface InputError {
  /** Name of the input, or empty. */
  readonly input: string
  readonly message: string
  /** The path of the key, if the fault is in `config` itself. */
  readonly inConfig?: readonly (string | number)[] | undefined
}

/** An error that the user can fix. It says what failed and the likely cause; the hint says what to do. */
export class UserError extends Error {
  /** Names the kind of error in kebab-case, such as `cluster-protected`. It stays the same when the wording changes. */
  readonly code: string | undefined
  readonly hint: string | undefined
  /** The cause for a commit status, which has 140 characters, if the message doesn't begin with it. */
  readonly brief: string | undefined
  /** The components whose settings may have caused it. */
  readonly concerns: readonly string[] | undefined
  /** The lines of those settings, the likeliest first. */
  readonly places: readonly Place[]
  /** The invalid settings that the message lists, a line for each. */
  readonly faults: readonly InputError[]

  constructor(
    message: string,
    options: {
      code?: string | undefined
      hint?: string | undefined
      brief?: string | undefined
      concerns?: readonly string[] | undefined
      places?: readonly Place[]
      faults?: readonly InputError[]
      cause?: unknown
    } = {},
  ) {
    super(message, options.cause === undefined ? undefined : { cause: options.cause })
    this.name = 'UserError'
    this.code = options.code
    this.hint = options.hint && withoutAwsCommands(options.hint)
    this.brief = options.brief
    this.concerns = options.concerns
    this.places = options.places ?? []
    this.faults = options.faults ?? []
  }
}

/** The message of anything that was thrown, an Error or not. */
export function messageOf(error: unknown): string {
  if (!(error instanceof Error)) return String(error)
  // Failures that were thrown together have no message of their own.
  if (error instanceof AggregateError && !error.message)
    return [...new Set(error.errors.map(messageOf))].join(', ')
  return error.message
}

/** What to do about an error, if it says so. */
export const hintOf = (error: unknown): string | undefined =>
  error instanceof UserError ? error.hint : undefined

/** The lines to annotate for anything that was thrown. */
export const placesOfError = (error: unknown): Place[] =>
  failuresOf(error).flatMap((one) => (one instanceof UserError ? one.places : []))

/** The full text of anything that was thrown, an Error or not, with an empty line between several errors. */
export const describeError = (error: unknown): string => describeEach(error, fullText)

/** Describes an error in at most `maxLength` characters: without stacks, and if that is still too long, each error's first line and hint only. */
export function summarizeError(error: unknown, maxLength: number): string {
  const summary = describeEach(error, withoutStack)
  return summary.length <= maxLength ? summary : describeEach(error, firstLineAndHint)
}

/** Describes an error in one line. */
export function firstLineOf(error: unknown): string {
  const [first, ...more] = failuresOf(error)
  const line = firstLine(fullText(first))
  return more.length ? `${line} (and ${more.length} more)` : line
}

/** The cause of the first error, without a stack or a hint. Lines of a log are left out, and a list after a colon is not. */
export function briefOf(error: unknown): string {
  const [first] = failuresOf(error)
  if (!(first instanceof UserError)) return firstLineOf(first)
  const line = firstLine(first.message)
  return first.brief ?? (line.endsWith(':') ? first.message : line)
}

/** Errors with the same text are reported once. */
const describeEach = (error: unknown, describe: (failure: unknown) => string): string =>
  [...new Set(failuresOf(error).map(describe))].join('\n\n')

/** The single errors of anything that was thrown. */
export const failuresOf = (error: unknown): unknown[] =>
  error instanceof AggregateError && error.errors.length ? error.errors.flatMap(failuresOf) : [error]

const firstLine = (text: string) => text.split('\n', 1)[0] ?? ''

const withHint = (message: string, hint: string | undefined) => (hint ? `${message}\n→ ${hint}` : message)

function fullText(error: unknown): string {
  if (error instanceof UserError) return withHint(error.message, error.hint)
  // For an error response of AWS the stack doesn't help.
  if (error instanceof Error && '$fault' in error)
    return `${'operation' in error ? `AWS refused ${error.operation}: ` : ''}${error.name}: ${error.message}`
  if (error instanceof Error) return error.stack ?? error.message
  return String(error)
}

const isUnexpected = (error: unknown): error is Error =>
  error instanceof Error && !(error instanceof UserError) && !('$fault' in error)

const withoutStack = (error: unknown): string =>
  isUnexpected(error)
    ? withHint(
        `${error.name}: ${error.message}`,
        'This is probably a bug in rke2-action. The log of this step has the stack trace.',
      )
    : fullText(error)

const firstLineAndHint = (error: unknown): string =>
  withHint(firstLine(withoutStack(error)), error instanceof UserError ? error.hint : undefined)

/** @throws a single error as it is, several as an AggregateError; returns when there is none */
export function throwAll(failures: readonly unknown[]): void {
  if (failures.length === 1) throw failures[0]
  if (failures.length) throw new AggregateError(failures)
}

/** An error of a post step that fails the job. All others are reported as warnings. */
export class JobFailure extends UserError {}
