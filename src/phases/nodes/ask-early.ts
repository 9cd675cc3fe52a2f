import type { Context } from '../../context/context.ts'
import type { ClusterNode } from '../../decisions/state/nodes.ts'
import type { Script } from '../../platform/nodes/node-runner.ts'
import { awaitAgent, awaitServer, ready } from '../../platform/nodes/scripts.ts'

/**
 * Sends running machines the queries of the next phases in advance. With a runner that caches answers, a repeated run gets the answers while it
 * looks at AWS. Never fails: a phase asks again.
 */
export async function askEarly({ nodes, runner }: Pick<Context, 'nodes' | 'runner'>): Promise<void> {
  const ask = (script: Script<unknown>, machines: readonly ClusterNode[]) => {
    const running = machines.filter(({ state }) => state === 'running')
    return running.length ? runner.run(script, running) : undefined
  }
  try {
    const { servers, agents } = await nodes()
    await Promise.allSettled([
      ask(awaitServer({ withinSeconds: 0 }), servers),
      ask(awaitAgent({ withinSeconds: 0 }), agents),
      ask(ready(), [...servers, ...agents]),
    ])
  } catch {
    // The phase that needs the answers reports the error.
  }
}
