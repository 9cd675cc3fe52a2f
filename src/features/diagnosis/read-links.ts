import { randomUUID } from 'node:crypto'
import { compressPython } from '../../platform/nodes/define-script.ts'
import { packScript, readFileParts } from '../../platform/nodes/file-parts.ts'
import type { NodeAddress, NodeRunner } from '../../platform/nodes/node-runner.ts'
import { unpack } from '../../platform/nodes/node-text.ts'
import { firstLineOf } from '../../runtime/errors.ts'
import { type Links, linksSchema, NO_LINKS } from './dependencies.ts'
import * as modules from './python-modules.ts'
import program from './scripts/read-links.py'

interface LinkQuery {
  /** Where the search begins. Empty stands for all but kube-system. */
  readonly namespaces: readonly string[]
  /** After this time the server answers with what it has. */
  readonly withinSeconds: number
}

/** Asks the first of these servers what pods use. Never throws: an error is the result's `fault`. */
export async function readLinks(
  runner: NodeRunner,
  servers: readonly NodeAddress[],
  { namespaces, withinSeconds }: LinkQuery,
  signal: AbortSignal,
): Promise<Links> {
  const id = randomUUID()
  const settings = { NAMESPACES: namespaces.join(' '), WITHIN: String(withinSeconds) }
  const script = {
    name: 'read-links',
    body: compressPython(program, modules),
    settings,
    timeoutSeconds: withinSeconds + 15,
  }
  try {
    const [file] = await readFileParts(
      (part, nodes) => runner.run(packScript(id, part, script), nodes, signal),
      servers.slice(0, 1),
    )
    if (!file || file.fault) return { ...NO_LINKS, fault: file?.fault ?? 'no server is running' }
    const { data } = linksSchema.safeParse(JSON.parse(unpack(file.packed, 4).toString()))
    return data ?? { ...NO_LINKS, fault: `${file.node.name} returned unexpected output` }
  } catch (error) {
    return { ...NO_LINKS, fault: firstLineOf(error) }
  }
}
