import type { DiagnosisInput } from '../../src/features/diagnosis/problem.ts'

interface Item {
  kind?: string
  namespace?: string
  name?: string
  goneAt?: number
  lastAt?: number
  createdAt?: number
}

/**
 * Leaves out what other cases have created on the same cluster, and the logs of RKE2's pods but Traefik's. The namespaces and cluster-wide
 * objects of a case have the name of its namespace in theirs.
 * @param since the start of the case, in seconds since the epoch
 */
export function isolate(input: DiagnosisInput, own: string, since: number): DiagnosisInput {
  const isKept = (name: string) => name.includes(own) || name === 'kube-system' || name === 'default'
  const belongs = ({ kind, namespace, name = '', goneAt, lastAt, createdAt = Infinity }: Item) => {
    if (namespace === 'default' && (goneAt ?? lastAt ?? since) < since) return false
    if (namespace) return isKept(namespace)
    return !kind || kind === 'Node' || name.includes(own) || createdAt < (input.history?.since ?? 0)
  }
  const filter = <Lists extends { namespaces: { name: string }[] }>(lists: Lists): Lists => ({
    ...lists,
    ...Object.fromEntries(
      Object.entries(lists).flatMap(([name, items]) =>
        Array.isArray(items) ? [[name, items.filter(belongs)]] : [],
      ),
    ),
    namespaces: lists.namespaces.filter(({ name }) => isKept(name)),
  })
  const hasOwner = ({ owner }: { owner: string }) => owner.includes(own)
  const { history, links, drops, logs } = input
  return {
    ...filter(input),
    drops: drops.filter(
      ({ from, to, at }) => at >= since && `${from.namespace} ${to.namespace}`.includes(own),
    ),
    logs: logs.flatMap((log) => {
      if (log.namespace.includes(own)) return log
      const lines = log.pod.includes('traefik')
        ? log.text.split('\n').filter((line) => line.includes(own))
        : []
      return lines.length ? { ...log, text: lines.join('\n') } : []
    }),
    ...(history && { history: filter(history) }),
    ...(links && {
      links: {
        ...links,
        connections: links.connections.filter(hasOwner),
        mentions: links.mentions.filter(hasOwner),
      },
    }),
  }
}
