import type * as z from 'zod'
import type { Clock } from './clock.ts'
import type { Parsed } from './inputs.ts'
import type { Log } from './log.ts'

/** What an action uses of its runner: log, outputs, environment, summary. */
export interface ActionIo<Output extends string = never> {
  log: Log
  clock: Clock
  /** Aborted by SIGINT or SIGTERM, with a UserError as the reason. */
  signal: AbortSignal
  env: Readonly<Record<string, string | undefined>>
  /** Sets an output at once, so that it is there when a later step of the run fails or is cancelled. */
  output: (name: Output, value: string) => void
  /** Sets an environment variable for the later steps of the job. */
  exportVariable(name: string, value: string): void
  /** Saves values for the post step. `get` returns an empty string for a value that wasn't saved. */
  state: { save(name: string, value: string): void; get(name: string): string }
  /** Appends Markdown to the job summary. */
  summary(markdown: string): Promise<void>
  /** Whether a post step follows. If so, this run keeps the cluster and the connection to it until then. */
  hasPostStep: boolean
  /** Whether that post step runs in this process, as on the command line: then background processes end with it. */
  isWholeJob?: boolean
  /** The command line's `--as-of`, in milliseconds since the epoch. */
  asOf?: number | undefined
  /** A directory of this job for files: RUNNER_TEMP. */
  tempDirectory: string
}

/** What a post step knows about how its main step ended. */
export interface EndedStep {
  /** False when the step was cancelled or killed: it neither succeeded nor failed. */
  readonly ended: boolean
  /** How the job has ended, if no input says so: success, failure or cancelled. */
  readonly jobStatus?: string
}

/**
 * What a missing `cluster-name` means in a GitHub job. Elsewhere it is an error.
 * - `create`: generate a name for a new cluster, which is deleted when the job ends.
 * - `plan`: generate a name in the same way, but create nothing.
 * - `unnamed`: use the job's only cluster, provided that it was created without a name.
 * - `any`: use the job's only cluster, even if it was given a name. For actions that only read.
 * - `refuse`: fail.
 */
export type WithoutName = 'create' | 'plan' | 'unnamed' | 'any' | 'refuse'

/**
 * An action as a value: action.yml, the README tables and the JSON schema are generated from it.
 * `inputs` maps the strings that GitHub hands over to values; its defaults are written with `.prefault()`, as a user would type them.
 */
export interface ActionDefinition<Inputs extends z.ZodObject = z.ZodObject, Output extends string = string> {
  /** Folder below actions/, or `.` for the root action. */
  id: string
  name: string
  description: string
  icon: string
  inputs: Inputs
  /** Default `unnamed`. */
  withoutName?: WithoutName
  outputs: Readonly<Record<Output, string>>
  /** Set if the log shows the output of the user's command. No progress lines are added while it is silent. */
  showsCommand?: true
  /** The step itself. Whatever it throws, an Error or not, fails the step. */
  run(inputs: Parsed<z.output<Inputs>>, io: ActionIo<NoInfer<Output>>): Promise<unknown>
  /** Runs in the job's post step, also if the job is cancelled. */
  post?(io: ActionIo<string>, step: EndedStep): Promise<void>
}

/** Types of an action's inputs and ActionIo, for the function that runs it. */
export type InputsOf<Action> =
  Action extends ActionDefinition<infer Inputs, never> ? Parsed<z.output<Inputs>> : never
export type IoOf<Action extends { outputs: object }> = ActionIo<keyof Action['outputs'] & string>
