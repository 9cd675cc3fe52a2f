import {
  applicationResults,
  applicationTitle,
  clusterResults,
  describeLoss,
  describeUntested,
  FOUND_BY,
  otherProblems,
  placesOf,
  type ReportedPart,
} from './application.ts'
import { changesTitle, describeChanges, formatTime } from './changes.ts'
import {
  byStatus,
  describeExpected,
  describeScope,
  formatFigure,
  headlineOf,
  MARKS,
  MAX_DETAIL,
  ORDER,
  short,
} from './conclusion.ts'
import { type Fault, faultsOf } from './faults.ts'
import { pathsHtml } from './html-paths.ts'
import { STYLE } from './html-style.ts'
import { connectionsHtml, topologyHtml } from './html-topology.ts'
import { html, type Markup } from './markup.ts'
import type { Finding, Report } from './report.ts'
import { describeSimulation, forDisplay, simulationMark } from './simulation.ts'
import {
  describeStartup,
  knownSteps,
  STARTUP_STEPS,
  type StartedNode,
  type Startup,
  stepsOf,
} from './startup.ts'

/** The report as a single page without scripts or external files. */
export function reportHtml(given: Report): string {
  const report = forDisplay(given)
  const { verdict, findings, startedAt, startup, changes } = report
  const headline = headlineOf(report)
  const simulation = describeSimulation(report)
  const probed = applicationResults(report)
  const problems = otherProblems(report)
  const drills = clusterResults(report)
  const drillsTitle = drills.some(({ change }) => change) ? 'What users noticed' : 'Drills'
  return html`<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
<title>${MARKS[verdict]} ${headline}</title>
<style>${{ markup: STYLE }}</style>
<header class="${verdict}">
<h1>${mark(verdict)} ${headline}</h1>
<p>${describeScope(report)} <span class="dim">${formatTime(startedAt)}</span></p>
${simulation && html`<p><b>${simulation}</b></p>`}
<p>${countsOf(findings)}</p>
</header>
${probed.map(applicationHtml)}
${problems.length > 0 && [html`<h2>What to do</h2>`, problems.toSorted(byStatus).map(problem)]}
${changes && html`<h2>${changesTitle(changes)}</h2><ul>${describeChanges(changes, report).map((line) => html`<li>${line}`)}</ul>`}
<h2>Topology</h2>
${topologyHtml(report)}
${startup && startupHtml(startup)}
${drills.length > 0 && [html`<h2>${drillsTitle}</h2>`, drills.map(drillHtml)]}
${connectionsHtml(report)}${pathsHtml(report)}
<h2>Checks and evidence</h2>
<p class="dim bars">The bars show when each check ran.</p>
${findings.toSorted(byStatus).map((finding) => findingHtml(finding, report.seconds))}
</html>
`.markup
}

const mark = (status: Finding['status']) => html`<b class="mark ${status}">${MARKS[status]}</b>`

const RESULTS = { fail: 'failed', warn: 'with a warning', pass: 'passed', skip: 'not run' } as const

/** `16 passed, 1 not run`. */
const countsOf = (findings: readonly Finding[]) =>
  ORDER.flatMap((status) => {
    const count = findings.filter((finding) => finding.status === status).length
    return count ? `${count} ${RESULTS[status]}` : []
  }).join(', ')

// Some checks have a line for each pair of nodes, which would make the page of a large cluster slow.
const MAX_SUMMARY = 300
const MAX_EVIDENCE = 30_000

const faultHtml = ({ detail, remedy }: Fault) => html`<p>${short(detail, MAX_DETAIL)}</p>
<p><b>What to do:</b> ${short(remedy, MAX_DETAIL)}</p>`

const problem = (finding: Finding) => html`
<div class="card problem ${finding.status}">
<h3>${mark(finding.status)} ${finding.name}${simulationMark(finding)}</h3>
${faultsOf(finding).map(faultHtml)}
<small>Expected: ${finding.claim}</small>
</div>`

function findingHtml(finding: Finding, total: number): Markup {
  const { status, name, claim, detail, remedy, evidence, figures, seconds } = finding
  const lines = [...evidence, ...figures.map((figure) => `${figure.name}: ${formatFigure(figure)}`)]
  return html`
<details class="check ${status}"><summary>${mark(status)}<b>${name}</b><span>${short(detail, MAX_SUMMARY)}${simulationMark(finding)}</span>${timeBar(finding, total)}<small>${seconds.toFixed(1)} s</small></summary>
<p>Expected: ${claim}</p>
${remedy && html`<p>What to do: ${short(remedy, MAX_DETAIL)}</p>`}
<pre>${short(lines.join('\n'), MAX_EVIDENCE, '\nThe rest is in ha-report.json.')}</pre>
</details>`
}

/** A bar for when a check ran. */
function timeBar({ startedAfter, seconds }: Finding, total: number): Markup {
  if (startedAfter === undefined || !total) return html`<span></span>`
  const percent = (value: number) => ((value / total) * 100).toFixed(1)
  return html`<span class="time"><i style="margin-left:${percent(startedAfter)}%;width:${percent(seconds)}%"></i></span>`
}

type Requests = NonNullable<Finding['requests']>[number]
type Events = NonNullable<Finding['events']>

const factsHtml = ({ facts }: Finding) =>
  facts && html`<ul>${facts.map((fact) => html`<li>${short(fact, MAX_DETAIL)}</li>`)}</ul>`

const applicationHtml = (finding: Finding) => html`
<h2>${applicationTitle(finding)}${simulationMark(finding)}</h2>
<div class="card problem ${finding.status}">
<p>${mark(finding.status)} ${short(finding.detail, MAX_DETAIL)}</p>${factsHtml(finding)}
${finding.remedy && html`<p><b>What to do:</b> ${short(finding.remedy, MAX_DETAIL)}</p>`}
${finding.parts?.map(partHtml)}
<p class="dim">${short(describeUntested(finding), MAX_DETAIL)}</p>
${measurementsHtml(finding)}
</div>`

const partHtml = (part: ReportedPart) => html`
<div class="part"><p><b>${part.name}</b><br><small>${FOUND_BY[part.foundBy]}; ${describeLoss(part)}</small></p>
${placesOf(part).map(({ text, isLost }) => html`<span class="agent${isLost && ' lost'}">${text}</span>`)}</div>`

const drillHtml = (finding: Finding) => html`
<div class="card ${finding.status}">
<h3><b class="mark">${MARKS[finding.status]}</b> ${finding.name}${simulationMark(finding)}</h3>
<p class="dim">${finding.claim}</p>${factsHtml(finding)}
${measurementsHtml(finding)}
</div>`

/** The figures of a drill, with charts of the requests during it. */
const measurementsHtml = ({
  figures,
  requests = [],
  events = [],
}: Finding) => html`<dl>${figures.map(figureHtml)}</dl>
${requests.map((some) => curve(some, events))}
${events.length > 0 && html`<ol>${events.map(eventHtml)}</ol>`}`

const eventHtml = ({ after, what, seconds }: Events[number]): Markup =>
  html`<li>${after.toFixed(1)} s: ${what}${seconds !== undefined && `, for ${seconds.toFixed(1)} s`}`

/** The number of each event above a chart that is `total` seconds long, with a bar for as long as it lasted. */
function eventMarks(events: Events, total: number): Markup {
  const percent = (seconds: number) => (Math.min(1, seconds / total) * 100).toFixed(1)
  return html`<div class="marks">${events.map(
    ({ after, what, seconds = 0 }, at) =>
      html`<span title="${what}" style="left:${percent(after)}%;width:${percent(Math.max(0, Math.min(seconds, total - after)))}%">${at + 1}${seconds > 0 && ` ${what}`}</span>`,
  )}</div>`
}

function figureHtml(figure: Finding['figures'][number]): Markup {
  const expected = describeExpected(figure)
  return html`<div><dt>${figure.name}<dd>${formatFigure(figure)}${
    expected && html` <small title="${figure.source}">${expected}</small>`
  }</div>`
}

/** Bars of successful requests with failed ones on top. The background is red while none succeeded, and each event has a line. */
function curve({ what, stepSeconds, answered, failed, gaps = [] }: Requests, events: Events): Markup {
  const steps = answered.map((good, index) => ({ good, bad: failed[index] ?? 0 }))
  const most = Math.max(1, ...steps.map(({ good, bad }) => good + bad))
  const bar = (from: number, to: number, x: number) =>
    from === to ? '' : `M${x} ${most - from}V${most - to}h1V${most - from}z`
  const along = (seconds: number) => (seconds / stepSeconds).toFixed(2)
  const paths = {
    outage: gaps.map(({ after, seconds }) => `M${along(after)} 0V${most}h${along(seconds)}V0z`),
    pass: steps.map(({ good }, x) => bar(0, good, x)),
    fail: steps.map(({ good, bad }, x) => bar(good, good + bad, x)),
    event: events.map(({ after }) => `M${along(after)} 0v${most}`),
  }
  return html`
<h4>${what}</h4>
${events.length > 0 && eventMarks(events, steps.length * stepSeconds)}
<svg viewBox="0 0 ${steps.length} ${most}" preserveAspectRatio="none" role="img" aria-label="${what}: answered and failed">
${Object.entries(paths).map(([name, path]) => html`<path class="${name}" d="${path.join('')}"/>`)}</svg>
<p class="axis dim"><span>0 s</span><span>green: succeeded; red: failed; red background: outage</span><span>${Math.round(steps.length * stepSeconds)} s</span></p>`
}

// More nodes fit on no screen.
const MAX_NODES = 24

/** A bar for each node, with a color for each step, and the seconds as text. */
function startupHtml(startup: Startup): Markup {
  const nodes = startup.nodes.slice(0, MAX_NODES)
  const more = startup.nodes.length - nodes.length
  const end = Math.max(1, ...nodes.flatMap((node) => stepsOf(node).map(({ after }) => after)))
  const shown = knownSteps(nodes)
  return html`<h2>Start</h2>
<p>${describeStartup(startup)}</p>
<p class="dim">When each node finished each stage, in seconds since the run began to create the cluster.${more > 0 && ` ${more} more nodes are in ha-report.json.`}</p>
<div class="scroll"><table class="start"><thead><tr><th>node<th aria-hidden="true">${shown.map(([step, label]) => html`<th>${color(step)}${label}`)}</thead>
${nodes.map((node) => html`<tr><th>${node.name}${barOf(node, end)}${shown.map(([step]) => html`<td>${node[step]?.toFixed(0)}`)}\n`)}</table></div>`
}

const hueOf = (step: string) => Object.keys(STARTUP_STEPS).indexOf(step) * 45

const color = (step: string) => html`<i style="--hue:${hueOf(step)}"></i>`

function barOf(node: StartedNode, end: number): Markup {
  const steps = stepsOf(node)
  const parts = steps.map(({ step, after }, at) => {
    const width = (((after - (steps[at - 1]?.after ?? 0)) / end) * 100).toFixed(1)
    return html`<i style="--hue:${hueOf(step)};width:${width}%"></i>`
  })
  return html`<td class="bar" aria-hidden="true"><div>${parts}</div>`
}
