import { mkdir } from 'node:fs/promises'
import { join } from 'node:path'
import type { ClusterNode } from '../../../../decisions/state/nodes.ts'
import { readFileParts } from '../../../../platform/nodes/file-parts.ts'
import { unpack } from '../../../../platform/nodes/node-text.ts'
import { firstLineOf, UserError } from '../../../../runtime/errors.ts'
import { withPath, writeTextFile } from '../../../../runtime/write-fault.ts'
import type { CheckContext } from '../probes/check-context.ts'
import { fileScript } from './test-run-scripts.ts'
import type { TestRun } from './test-suite.ts'

export interface CopiedResults {
  readonly paths: readonly string[]
  readonly fault?: string | undefined
}

/**
 * Copies the results, or the pod's log if there are none. A failure is returned and not thrown, because the
 * verdict matters more: the results then stay in the cluster for the next run.
 */
export async function copyFiles(
  options: {
    context: CheckContext
    run: TestRun
    servers: readonly ClusterNode[]
    directory: string | undefined
  },
  { hasResults, hasLog }: { hasResults: boolean; hasLog: boolean },
): Promise<CopiedResults> {
  const { context, servers, directory } = options
  const run = { ...options.run, lasting: hasResults }
  const files = hasResults ? run.suite.files : run.suite.files.slice(0, hasLog ? 1 : 0)
  const server = servers.find(({ state }) => state === 'running')
  if (!server || !directory || !files.length) return { paths: [] }
  try {
    return { paths: await copyResults(context, run, server, { directory, files }) }
  } catch (error) {
    context.signal.throwIfAborted()
    return { paths: [], fault: firstLineOf(error) }
  }
}

/**
 * Copies files of a run through one server to a directory of this machine. Nothing is changed, except that the job's secrets are redacted.
 * @returns the paths
 * @throws UserError if a part of a file can't be read
 */
async function copyResults(
  context: CheckContext,
  run: TestRun,
  server: ClusterNode,
  { directory, files }: { directory: string; files: readonly string[] },
): Promise<string[]> {
  await withPath(directory, () => mkdir(directory, { recursive: true }))
  const paths: string[] = []
  for (const file of files) {
    const path = join(directory, file)
    const bytes = await readPacked(context, run, server, file)
    const text = bytes.toString()
    const redacted = context.redact?.(text) ?? text
    // A log need not be valid UTF-8.
    await writeTextFile(path, redacted === text ? bytes : redacted)
    paths.push(path)
  }
  return paths
}

async function readPacked(
  { runner }: CheckContext,
  run: TestRun,
  server: ClusterNode,
  name: string,
): Promise<Buffer> {
  const [file] = await readFileParts(
    (part, nodes) => runner.run(fileScript(run, name, part), nodes),
    [server],
  )
  if (!file || file.fault)
    throw new UserError(`${server.name}: ${name}: ${file?.fault ?? 'no answer'}`, { code: 'file-unreadable' })
  // gzip's checksum shows whether anything is missing.
  return unpack(file.packed, 256)
}
