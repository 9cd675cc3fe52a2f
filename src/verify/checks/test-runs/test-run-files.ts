import { mkdir } from 'node:fs/promises'
import { join } from 'node:path'
import type { ClusterNode } from '../../../decisions/state/nodes.ts'
import { readFileParts } from '../../../platform/nodes/file-parts.ts'
import { unpack } from '../../../platform/nodes/node-text.ts'
import { UserError } from '../../../runtime/errors.ts'
import { withPath, writeTextFile } from '../../../runtime/write-fault.ts'
import type { CheckContext } from '../probes/check-context.ts'
import type { TestRun } from './test-run.ts'
import { fileScript } from './test-run-scripts.ts'

/**
 * Copies the results of a lasting run through one server to a directory of this machine, unchanged.
 * @returns the paths
 * @throws UserError if a part of a file can't be read
 */
export async function copyResults(
  context: CheckContext,
  run: TestRun,
  server: ClusterNode,
  directory: string,
): Promise<string[]> {
  await withPath(directory, () => mkdir(directory, { recursive: true }))
  const paths: string[] = []
  for (const file of run.suite.files) {
    const path = join(directory, file)
    await writeTextFile(path, await readPacked(context, run, server, file))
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
