import { expect, test } from '@jest/globals'
import { readWorkloads } from '../../../src/features/diagnosis/read-workloads.ts'
import { packedFile } from '../../simulator/nodes/script.ts'

const untilAborted = (signal: AbortSignal) =>
  new Promise((_, reject) => signal.addEventListener('abort', reject))

test.each([
  ['a dead server is not waited for', ['dead', 100], false, 100],
  ['the whole history wins over quicker answers', [undefined, 500, 100], false, 100],
  ['a part of it wins over none', [undefined, 500], false, 500],
  ['the wait for it has an end', [undefined, 'dead'], true, undefined],
])('%s', async (_, starts, isLate, expected) => {
  const runner = {
    async run(_script, [node], signal) {
      const since = starts[node.name]
      if (since === 'dead') await untilAborted(signal)
      for (let turn = 0; turn < node.name; turn++) await new Promise(setImmediate)
      return [{ node, ok: true, answer: packedFile(JSON.stringify({ now: 0, history: since && { since } })) }]
    },
  }
  const clock = { sleep: async (_ms, signal) => isLate || untilAborted(signal) }
  const servers = starts.map((_since, name) => ({ name }))
  const query = { logsOf: [], recording: { id: 'job', since: 100 } }
  const { history } = await readWorkloads(runner, servers, query, new AbortController().signal, clock)
  expect(history?.since).toBe(expected)
})
