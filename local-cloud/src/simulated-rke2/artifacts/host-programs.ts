import { execFile } from 'node:child_process'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { UserError } from '../../../../src/runtime/errors.ts'
import { onPath } from '../../host/tools/on-path.ts'

const run = promisify(execFile)

/** Programs needed by the chart's init containers and by our agent, by directory in the image. */
const PROGRAMS: Readonly<Record<string, readonly string[]>> = {
  '/bin': ['sh', 'bash'],
  '/usr/bin': ['ip', 'bridge', 'nft', 'nsenter', 'mount', 'grep', 'mkdir', 'cp', 'mv', 'rm'],
}

/**
 * Finds programs of this machine, such as node.js, with their shared libraries, to build an image without
 * downloads. Machines have the same kernel and /usr as the host, so the programs work there.
 * @returns paths on this machine by path in the image
 * @throws UserError naming a missing program
 */
export async function hostPrograms(node: string = process.execPath): Promise<Map<string, string>> {
  const files = new Map([['/usr/bin/node', node]])
  for (const [directory, names] of Object.entries(PROGRAMS))
    for (const name of names) files.set(join(directory, name), pathOf(name))
  const libraries = await Promise.all([...new Set(files.values())].map(librariesOf))
  for (const library of libraries.flat()) files.set(library, library)
  return files
}

function pathOf(name: string): string {
  const path = onPath(name)
  if (path === undefined)
    throw new UserError(
      `the local cloud’s Cilium image needs ${name}, which is not installed on this machine`,
      {
        hint: 'Install it, or add RKE2’s own Cilium images to the mirror.',
      },
    )
  return path
}

async function librariesOf(program: string): Promise<string[]> {
  // ldd fails for a statically linked program.
  const { stdout } = await run('ldd', [program]).catch(() => ({ stdout: '' }))
  return readLibraries(stdout)
}

/** Parses the paths from the output of ldd(1): `libc.so.6 => /lib/libc.so.6 (0x…)`, and the dynamic loader, without an arrow. */
export const readLibraries = (text: string): string[] =>
  [...text.matchAll(/(?:^|=>)\s*(\/\S+) \(0x/gm)].map(([, path]) => path ?? '')
