import { PATH_NAMES } from '../../report/paths.ts'
import type { Finding } from '../../report/report.ts'
import { answers } from '../probes/query-nodes.ts'
import type { PathFailure } from './path-scripts.ts'
import type { TriedPaths } from './try-paths.ts'

type Rows = NonNullable<Finding['paths']>

/** The result of each path from each node. Nodes with the same results share a row. */
export function pathTable(
  { pods, results }: TriedPaths,
  failures: readonly (PathFailure & { deniedBy: string })[],
): Rows {
  const states = new Map<string, 'passed' | 'failed' | 'denied'>()
  for (const { node, answer } of answers(results))
    for (const path of answer.tried) states.set(`${node.name} ${path}`, 'passed')
  for (const { from, path, deniedBy } of failures)
    if (states.get(`${from} ${path}`) !== 'failed')
      states.set(`${from} ${path}`, deniedBy ? 'denied' : 'failed')
  const rows = new Map<string, Rows[number]>()
  for (const name of [
    ...pods.running.map(({ node }) => node.name),
    ...pods.missing.flatMap(({ nodes }) => nodes),
  ]) {
    const having = (state: string) => PATH_NAMES.filter((path) => states.get(`${name} ${path}`) === state)
    const result = { passed: having('passed'), failed: having('failed'), denied: having('denied') }
    const row: Rows[number] = rows.get(JSON.stringify(result)) ?? { nodes: [], ...result }
    row.nodes.push(name)
    rows.set(JSON.stringify(result), row)
  }
  return [...rows.values()]
}
