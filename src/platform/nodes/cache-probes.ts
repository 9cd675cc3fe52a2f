import type { NodeAddress, NodeRunner, Outcome, Script } from './node-runner.ts'

// Answers expire, because nodes also change by themselves.
const VALID_MS = 20_000

/**
 * Caches the answers of scripts that only read, until another script runs on any node, for at most 20 s. So phases without work query the
 * nodes only once. Failures are not cached.
 */
export function cacheProbes(runner: NodeRunner): NodeRunner {
  const cache = new Map<string, { pending: Promise<Outcome<unknown>[]>; since: number }>()

  const probe = <Answer>(script: Script<Answer>, nodes: readonly NodeAddress[]) => {
    const key = JSON.stringify([script.name, script.settings, nodes.map(({ instanceId }) => instanceId)])
    const known = cache.get(key)
    if (known && performance.now() - known.since < VALID_MS)
      return known.pending as Promise<Outcome<Answer>[]>
    const pending = runner.run(script, nodes)
    cache.set(key, { pending, since: performance.now() })
    const remove = () => cache.get(key)?.pending === pending && cache.delete(key)
    pending.then((outcomes) => outcomes.every(({ ok }) => ok) || remove(), remove)
    return pending
  }

  return {
    async run(script, nodes, signal) {
      // A probe ignores `signal`: other callers may be waiting for the same answer, and it takes only a second.
      if (script.cacheable) return await probe(script, nodes)
      if (script.keepsProbes) return await runner.run(script, nodes, signal)
      cache.clear()
      try {
        return await runner.run(script, nodes, signal)
      } finally {
        // Answers from the meantime may be outdated.
        cache.clear()
      }
    },
  }
}
