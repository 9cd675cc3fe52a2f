import { pluralize } from '../../../runtime/pluralize.ts'
import { MARKS, MAX_DETAIL, short } from './conclusion.ts'
import { html, type Markup } from './markup.ts'
import type { Report } from './report.ts'
import { simulationMark } from './simulation.ts'

type Machine = Report['topology'][number]

/** The load balancer, and below it the machines of each zone. */
export function topologyHtml({ topology, findings }: Report) {
  const balancer = findings.find(({ name }) => name === 'balancer')
  const zones = [...new Set(topology.map(({ zone }) => zone))].toSorted((one, other) =>
    one.localeCompare(other),
  )
  return html`
${balancer && html`<p class="card ${balancer.status}"><b class="mark">${MARKS[balancer.status]}</b> Load balancer: ${short(balancer.detail, MAX_DETAIL)}${simulationMark(balancer)}</p>`}
<div class="grid">${zones.map((zone) => html`<div class="card"><h3>${zone || 'Machines'}</h3>${machinesHtml(topology.filter((one) => one.zone === zone))}</div>`)}</div>
<p class="dim">Servers have a blue edge.</p>`
}

// A zone with more agents shows them folded.
const MAX_AGENTS = 12

function machinesHtml(machines: readonly Machine[]) {
  const listOf = (role: Machine['role']) => machines.filter((one) => one.role === role).map(machineHtml)
  const agents = listOf('agent')
  const list = html`<ul>${agents}</ul>`
  return [
    html`<ul>${listOf('server')}</ul>`,
    agents.length > MAX_AGENTS
      ? html`<details><summary>${pluralize(agents.length, 'agent')}</summary>${list}</details>`
      : list,
  ]
}

const machineHtml = ({ name, role, instanceId, instanceType, address }: Machine) =>
  html`<li class="${role}">${name}<small>${address} ${instanceType}${instanceId && html`<br>${instanceId}`}</small></li>`

// A larger table fits on no screen: then a row is all servers, or all agents, of a zone.
const MAX_NODES = 24

/** A table of the connections between nodes. Undefined if the report doesn't have them. */
export function connectionsHtml({ cluster, topology, findings }: Report): Markup | undefined {
  const found = findings.find(({ name }) => name === 'connectivity')
  const unreached = found?.unreached
  if (!unreached || topology.length < 2) return undefined
  const isPerNode = topology.length <= MAX_NODES
  const groupOf = ({ name, role, zone }: Machine) =>
    isPerNode ? name.replace(`${cluster}-`, '') : `${role}s ${zone}`.trim()
  const groups = new Map(topology.map((machine) => [machine.name, groupOf(machine)]))
  const names = [...new Set(groups.values())]
  const cell = (from: string, to: string) => {
    if (from === to && isPerNode) return html`<td>`
    const failures = unreached.filter((failure) => groups.get(failure.from) === from)
    const here = failures.filter((failure) => failure.to.some((name) => groups.get(name) === to))
    const reasons = [...new Set(here.map(({ why }) => why))].slice(0, 5).join('; ')
    if (here.length) return html`<td class="fail" title="${from} → ${to}: ${reasons}">${MARKS.fail}`
    // In a large cluster `to` has only examples, so this column may be among the unlisted nodes.
    return failures.some((failure) => failure.count > failure.to.length)
      ? html`<td>?`
      : html`<td class="pass">${MARKS.pass}`
  }
  return html`<h2>Connections${found && simulationMark(found)}</h2>
<p class="dim">From each row to each column${!isPerNode && ', with nodes grouped by role and zone'}. ${MARKS.fail}: ${isPerNode ? 'the node, or a pod on it, was not reached.' : 'some nodes were not reached. ?: not listed in this report.'}</p>
<div class="scroll"><table><thead><tr><th>${names.map((name) => html`<th><span>${name}</span>`)}</thead>
${names.map((from) => html`<tr><th>${from}${names.map((to) => cell(from, to))}\n`)}</table></div>`
}
