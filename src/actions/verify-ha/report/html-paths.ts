import { formatNames } from '../../../runtime/name-ranges.ts'
import { MARKS } from './conclusion.ts'
import { html, type Markup } from './markup.ts'
import { describePath, PATH_NAMES, PATHS, type PathKind, sourceOfPath } from './paths.ts'
import type { Finding, Report } from './report.ts'
import { simulationMark } from './simulation.ts'

type Row = NonNullable<Finding['paths']>[number]

// In a larger cluster, nodes with the same results share a row.
const MAX_NODES = 12

/** A table of what each node's pod and API server have reached. Undefined if no pods were started. */
export function pathsHtml({ cluster, topology, findings }: Report): Markup | undefined {
  const found = findings.find(({ name }) => name === 'connectivity')
  const groups = found?.paths
  if (!groups) return undefined
  const rows =
    topology.length > MAX_NODES
      ? groups.toSorted((one, other) => other.failed.length - one.failed.length)
      : topology.flatMap(({ name }) =>
          groups.flatMap((row) => (row.nodes.includes(name) ? { ...row, nodes: [name] } : [])),
        )
  const sources = PATH_NAMES.map(sourceOfPath)
  const heading = (source: string) =>
    html`<th colspan="${sources.filter((one) => one === source).length}">from the ${source} to`
  const title = ({ nodes }: Row) => formatNames(nodes.map((name) => name.replace(`${cluster}-`, '')))
  return html`<h2>Paths of applications${simulationMark(found)}</h2>
<p class="dim">From a test pod on each node, the node itself, and its API server. ${MARKS.fail}: an endpoint was not reached. ?: denied by a network policy. ${MARKS.skip}: not tried.</p>
<div class="scroll"><table class="paths"><thead><tr><th rowspan="2">${[...new Set(sources)].map(heading)}<tr>${PATH_NAMES.map((path) => html`<th>${PATHS[path]}`)}</thead>
${rows.map((row) => html`<tr><th>${title(row)}${PATH_NAMES.map((path) => cell(row, path))}\n`)}</table></div>`
}

function cell({ passed, failed, denied }: Row, path: PathKind): Markup {
  if (failed.includes(path)) return html`<td class="fail" title="${describePath(path)}">${MARKS.fail}`
  if (denied.includes(path)) return html`<td class="warn">?`
  return passed.includes(path) ? html`<td class="pass">${MARKS.pass}` : html`<td class="dim">${MARKS.skip}`
}
