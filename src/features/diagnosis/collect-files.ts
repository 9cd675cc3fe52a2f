import { randomUUID } from 'node:crypto'
import { constants } from 'node:zlib'
import * as z from 'zod'
import { type NodeFile, packScript, readFileParts } from '../../platform/nodes/file-parts.ts'
import type { NodeAddress, NodeRunner } from '../../platform/nodes/node-runner.ts'
import { parseNodeJson, unpack } from '../../platform/nodes/node-text.ts'
import { REDACT_IN_PYTHON, SECRET_PATTERNS } from '../../platform/nodes/redact-secrets.ts'
import type { Clock } from '../../runtime/clock.ts'
import { countdown } from '../../runtime/countdown.ts'
import { firstLineOf } from '../../runtime/errors.ts'
import { runOnEach } from './collect-logs.ts'
import packCluster from './scripts/pack-cluster.py'
import packFilesPython from './scripts/pack-files.py'
import packNode from './scripts/pack-node.py'

/** Whole logs and state, without secrets. */
export interface CollectedFiles {
  readonly node: NodeAddress
  /** Texts by path, relative and with `/`. */
  readonly files: readonly (readonly [path: string, text: string])[]
  /** Why files are missing, or undefined. */
  readonly fault: string | undefined
}

interface CollectOptions {
  readonly runner: NodeRunner
  readonly clock: Clock
  readonly signal: AbortSignal
}

// No further part is read after this time.
const COPY_SECONDS = 300

/** Collects up to 500 kB of packed logs from each node. A node that fails is a result, never an exception. */
export const collectNodeFiles = (
  options: CollectOptions,
  nodes: readonly NodeAddress[],
): Promise<CollectedFiles[]> => collectFiles(options, 'pack-node', packNode, nodes)

/** Collects the state of the cluster from the first of `servers` whose API server answers. @returns undefined if there is none */
export async function collectClusterFiles(
  options: CollectOptions,
  servers: readonly NodeAddress[],
): Promise<CollectedFiles | undefined> {
  for (const server of servers) {
    if (options.signal.aborted) break
    const [found] = await collectFiles(options, 'pack-cluster', packCluster, [server])
    if (found?.files.length) return found
  }
  return undefined
}

async function collectFiles(
  { runner, clock, signal }: CollectOptions,
  name: string,
  program: string,
  nodes: readonly NodeAddress[],
): Promise<CollectedFiles[]> {
  if (!nodes.length) return []
  const secondsLeft = countdown(clock, COPY_SECONDS)
  const id = randomUUID()
  const body = [REDACT_IN_PYTHON, packFilesPython, program].join('\n')
  const first = { settings: { SECRETS: SECRET_PATTERNS }, timeoutSeconds: 150 }
  const run = (part: number, some: readonly NodeAddress[]) =>
    runOnEach(runner, packScript(id, part, { name, body, ...(part ? { timeoutSeconds: 30 } : first) }), some)
  return (await readFileParts(run, nodes, () => signal.aborted || !secondsLeft())).map(unpackFiles)
}

// The path comes from a node, and must not lead out of the directory for its files.
const line = z.tuple([
  z
    .string()
    .max(1_000)
    .regex(/^\w[\w.-]{0,254}(\/\w[\w.-]{0,254})*$/),
  z.string(),
])

const MAX_MEGABYTES = 64
const MAX_FILES = 2_000
// The runner writes these files into the same directory.
const OWN_FILES = ['node.log', 'pods.log', 'console.log', 'machine.json']

/** A path below a file can't be written, and the error would end the diagnosis of all nodes. */
function withoutConflicts(files: CollectedFiles['files']): CollectedFiles['files'] {
  const taken = new Set([...OWN_FILES, ...files.map(([path]) => path)])
  const isBelowFile = (path: string) =>
    [...path.matchAll(/\//g)].some(({ index }) => taken.has(path.slice(0, index)))
  return files.filter(([path]) => !OWN_FILES.includes(path) && !isBelowFile(path))
}

/** Unpacks the files of a node. An incomplete archive yields the files that were packed first. */
function unpackFiles({ node, packed, fault }: NodeFile): CollectedFiles {
  if (!packed.length) return { node, files: [], fault }
  try {
    const text = unpack(
      packed,
      MAX_MEGABYTES,
      fault ? { finishFlush: constants.Z_SYNC_FLUSH } : {},
    ).toString()
    // The last line has ended, or is incomplete.
    const lines = text.split('\n', MAX_FILES + 2).slice(0, -1)
    if (lines.length > MAX_FILES) throw new Error(`there are more than ${MAX_FILES}`)
    return { node, files: withoutConflicts(lines.map((one) => line.parse(parseNodeJson(one)))), fault }
  } catch (error) {
    return { node, files: [], fault: fault ?? `its files can’t be read: ${firstLineOf(error)}` }
  }
}
