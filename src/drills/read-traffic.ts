import { gunzipSync } from 'node:zlib'
import type { CheckContext } from '../checks/probes/check-context.ts'
import type { ClusterNode } from '../cluster/state/nodes.ts'
import { firstLineOf } from '../kit/errors.ts'
import { readFileParts } from '../nodes/file-parts.ts'
import { parseRequestLog, type RequestLog, type Traffic } from '../report/traffic.ts'
import { requestLog } from './probe-scripts.ts'

/**
 * Copies the logs of the writer and the probes. Never throws: a log that can't be read is a fault of the result.
 * @param since when the writer had a steady pace, by its clock, in ms since the epoch
 */
export async function readTraffic(
  { runner }: Pick<CheckContext, 'runner'>,
  { writer, probers, since }: { writer: ClusterNode; probers: readonly ClusterNode[]; since: number },
): Promise<Traffic> {
  const read = async (
    source: 'drill' | 'probe',
    node: ClusterNode,
    from = 0,
  ): Promise<RequestLog | string> => {
    const unread = (why: string) => `the requests of ${node.name} could not be read: ${why}`
    try {
      const [file] = await readFileParts((part, nodes) => runner.run(requestLog(source, part), nodes), [node])
      if (!file || file.fault) return unread(file?.fault ?? 'no answer')
      return parseRequestLog(node.name, gunzipSync(file.packed).toString(), from)
    } catch (error) {
      return unread(firstLineOf(error))
    }
  }
  const results = await Promise.all([
    read('drill', writer, since),
    ...probers.map((node) => read('probe', node)),
  ])
  return {
    logs: results.filter((result) => typeof result !== 'string'),
    faults: results.filter((result) => typeof result === 'string'),
  }
}
