import type { KubernetesObject } from '../kubernetes/api-client.ts'

/** Keys of `--non-blocking-taints`, which upstream's framework splits at commas. */
export const nonBlockingTaints = (flags: string): string[] =>
  (/--non-blocking-taints=(\S*)/.exec(flags)?.[1] ?? 'node-role.kubernetes.io/control-plane').split(',')

interface Taint {
  key: string
  effect: string
}

/** Keys of a node's taints that the framework waits for (test/e2e/framework/node/wait.go). */
export function blockingTaints(node: KubernetesObject, staying: readonly string[]): string[] {
  const { taints = [] } = (node['spec'] ?? {}) as { taints?: Taint[] }
  return taints
    .filter(({ key, effect }) => effect !== 'PreferNoSchedule' && !staying.includes(key))
    .map(({ key }) => key)
}
