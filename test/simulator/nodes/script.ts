import { gzipSync } from 'node:zlib'
import type { Bucket } from '../../../local-cloud/src/simulated-aws/world/bucket.ts'
import { datastoreOf, isHealthy } from './kubernetes.ts'
import type { Datastore, Fleet, Machine } from './machine.ts'

/** What a script has on its machine. */
export interface OnMachine {
  readonly fleet: Fleet
  readonly machine: Machine
  readonly text: string
  readonly settings: Record<string, string>
  /** Milliseconds since the epoch. */
  readonly now: number
  readonly bucket: Bucket
  readParameter(name: string): string
  writeParameter(name: string, value: string, tags: string, kmsKey?: string): void
}

/** By name, what a script does to its machine. It returns its answer, or a Buffer with its whole output. */
export type Scripts = Readonly<Record<string, (on: OnMachine) => unknown>>

/** What a script throws to end with an error, unlike a mistake in these files. */
export const scriptFailure = (message: string): Error => Object.assign(new Error(message), { exitCode: 1 })

/** What a script throws to end the machine's agent, so that its command gets no reply. */
export const AGENT_CRASH = new Error('the SSM agent has crashed')

/** A replacement for a script, which always fails. */
export const failing = (message: string) => () => {
  throw scriptFailure(message)
}

/** A script that needs the API or etcd of its server. Without them it answers `otherwise`, or fails. */
export const withApi =
  (work: (datastore: Datastore, on: OnMachine) => unknown, otherwise?: object) => (on: OnMachine) => {
    const datastore = datastoreOf(on.fleet, on.machine)
    if (datastore && isHealthy(on.fleet, on.machine)) return work(datastore, on)
    if (otherwise) return { missing: 'the API does not answer', ...otherwise }
    throw scriptFailure('The connection to the server 127.0.0.1:6443 was refused')
  }

export const wordsOf = (text = ''): string[] => text.split(/\s+/).filter(Boolean)

/** `{"a-agent-": [1, 2]}` is a-agent-1 and a-agent-2. */
export const namesInRanges = (ranges: Record<string, number[]>): string[] =>
  Object.entries(ranges).flatMap(([prefix, bounds]) =>
    bounds.flatMap((from, at) =>
      at % 2
        ? []
        : Array.from({ length: (bounds[at + 1] ?? from) - from + 1 }, (_, nth) => prefix + (from + nth)),
    ),
  )

export const packed = (text: string): string => gzipSync(text).toString('base64')

/** The answer of a script that returns a file in one part. */
export const packedFile = (text: string) => ({ parts: 1, part: packed(text), end: true })
