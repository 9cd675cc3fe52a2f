import * as z from 'zod'
import type { ListedVolumes } from '../../decisions/state/retention.ts'
import { batches } from '../../runtime/batches.ts'
import { defineScript, pythonProgram } from './define-script.ts'
import type { NodeAddress, NodeRunner } from './node-runner.ts'
import { describeFailure } from './outcome.ts'
import body from './scripts/kubernetes/find-listed.py'

// The names must fit into a command, and the answer into the 2,500 bytes that every role may read.
const AT_ONCE = 200

export interface Listed extends ListedVolumes {
  /** How many PersistentVolumes the cluster has, except EBS volumes with the reclaim policy Retain. */
  readonly erased: number
}

/**
 * Asks a server which of these volumes and load balancers are those of its PersistentVolumes, Services and Ingresses.
 * @param deadline in milliseconds since the epoch
 * @throws Error without an answer
 */
export async function findListed(
  runner: NodeRunner,
  server: NodeAddress,
  resources: readonly { readonly id: string; readonly dnsName?: string | undefined }[],
  { deadline, signal }: { deadline: number; signal: AbortSignal },
): Promise<Listed> {
  const answers = (resources.length ? batches(resources, AT_ONCE) : [[]]).map(async (some) => {
    const script = defineScript({
      name: 'find-listed',
      body: pythonProgram(body),
      settings: { NAMES: some.map(({ id, dnsName }) => dnsName ?? id).join(' ') },
      answer: z.object({ listed: z.array(z.int()), retained: z.array(z.int()), erased: z.int() }),
      ...{ timeoutSeconds: 30, deadline },
    })
    const [outcome] = await runner.run(script, [server], signal)
    if (!outcome?.ok) throw new Error(`${server.name}: ${outcome ? describeFailure(outcome) : 'no answer'}`)
    const { listed, retained, erased } = outcome.answer
    const toId = (at: number) => some[at]?.id ?? []
    return { listed: listed.flatMap(toId), retained: retained.flatMap(toId), erased }
  })
  const all = await Promise.all(answers)
  return {
    listed: all.flatMap(({ listed }) => listed),
    retained: all.flatMap(({ retained }) => retained),
    erased: Math.max(...all.map(({ erased }) => erased)),
  }
}
