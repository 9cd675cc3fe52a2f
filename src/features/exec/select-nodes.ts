import { allNodes, type ClusterNode, type ClusterNodes } from '../../decisions/state/nodes.ts'
import { didYouMean } from '../../decisions/values/did-you-mean.ts'

/**
 * The nodes that words name: `all`, `servers`, `agents`, a group, a node, or a node without its cluster, such as `agent-2`.
 * @returns each node once, servers first; or a fault for each word that names no node
 */
export function selectNodes(
  nodes: ClusterNodes,
  words: readonly string[],
): { selected: ClusterNode[] } | { faults: string[] } {
  const all = allNodes(nodes)
  const byWord = new Map<string, readonly ClusterNode[]>()
  // What comes later wins.
  for (const node of all) byWord.set(`${node.role}-${node.index}`, [node])
  for (const group of new Set(nodes.agents.flatMap((node) => node.group ?? [])))
    byWord.set(
      group,
      nodes.agents.filter((node) => node.group === group),
    )
  for (const node of all) byWord.set(node.name, [node])
  byWord.set('all', all).set('servers', nodes.servers).set('agents', nodes.agents)

  // agent-3 is not a typo of agent-2.
  const suggest = (word: string) =>
    /\d$/.test(word)
      ? ''
      : didYouMean(
          word,
          [...byWord.keys()].filter((one) => !/-\d+$/.test(one)),
        )
  const faults = words
    .filter((word) => !byWord.get(word)?.length)
    .map((word) =>
      byWord.has(word) ? `there are no ${word}` : `there is no node or group "${word}"${suggest(word)}`,
    )
  const named = new Set(words.flatMap((word) => byWord.get(word) ?? []))
  return faults.length ? { faults } : { selected: all.filter((node) => named.has(node)) }
}
