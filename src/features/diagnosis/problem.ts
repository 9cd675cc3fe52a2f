import type { Links } from './dependencies.ts'
import type { Snapshot } from './snapshot.ts'

/** Kinds of problems, each before those that it can cause. */
const ORDER = [
  'verdict',
  'node',
  'system',
  'webhook',
  'refused',
  'cannot-start',
  'blocked',
  'route',
  'failing',
  'status',
  'logged',
  'symptom',
  'release',
  'exposed',
  'minor',
  'warned',
] as const

const STANDINGS = ['cause', 'rolled-back', 'suspect', 'earlier'] as const

/**
 * A cause does harm now. A suspect also occurs beside healthy applications. Earlier trouble has passed. So has
 * what was rolled back, but with `helm upgrade --atomic` that has also failed the job.
 */
export type Standing = (typeof STANDINGS)[number]

export const weaker = (first: Standing, second: Standing): Standing =>
  STANDINGS.indexOf(first) > STANDINGS.indexOf(second) ? first : second

export interface Subject {
  readonly kind: string
  readonly namespace: string
  readonly name: string
}

/** Something that may keep an application from working. */
export interface Problem {
  readonly kind: (typeof ORDER)[number]
  readonly standing: Standing
  /** The object at fault, and then those whose trouble this explains. */
  readonly about: readonly Subject[]
  /** Names the object and what is wrong with it, in one line. */
  readonly title: string
  /** The evidence, and then what to change. Empty lines are left out. */
  readonly details: readonly string[]
  /** If errors in logs are all of its evidence: those errors, as `details` quotes them. */
  readonly quotedLogs?: readonly string[]
}

/** The likeliest cause first. */
export const sortProblems = (problems: readonly Problem[]): Problem[] =>
  problems.toSorted(
    (first, second) =>
      STANDINGS.indexOf(first.standing) - STANDINGS.indexOf(second.standing) ||
      ORDER.indexOf(first.kind) - ORDER.indexOf(second.kind),
  )

/** The cluster's workloads, and what only the runner knows about the cluster. */
export interface DiagnosisInput extends Snapshot {
  /** The full names of the images that were loaded into the nodes. */
  readonly loadedImages: readonly string[]
  /** The ports of `expose`, with the nodes that they lead to. */
  readonly exposed: readonly { port: number; nodes: readonly string[]; isHealthy: boolean }[]
  /** The node through which the runner reaches external addresses of Services, with `cloud: local`. */
  readonly entryNode?: string | undefined
  /** The namespaces whose logs were asked for. */
  readonly logsOf?: readonly string[]
  /** What pods connect to, and the Services that their configuration names. */
  readonly links?: Links
  /** What a check or a drill of this job has failed with. */
  readonly verdict?: string | undefined
  /** Whether this job has disrupted machines on purpose. */
  readonly hadDrill?: boolean
}

/** Shortens a message in the middle, because the cause comes last. */
export const shortenMessage = (message: string): string =>
  message.length > 400 ? `${message.slice(0, 120)} … ${message.slice(-280)}` : message
