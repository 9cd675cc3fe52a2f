import { changesTitle, describeChanges, formatTime } from './changes.ts'
import { conclusionOf, describeScope, formatFigure, MARKS, MAX_DETAIL, short } from './conclusion.ts'
import { connectionsHtml } from './html-connections.ts'
import { drillHtml } from './html-drill.ts'
import { startupHtml } from './html-startup.ts'
import { STYLE } from './html-style.ts'
import { topologyHtml } from './html-topology.ts'
import { html, type Markup } from './markup.ts'
import type { Finding, Report } from './report.ts'

/** The report as a single page without scripts or external files. */
export function reportHtml(report: Report): string {
  const { cluster, verdict, findings, startedAt, startup, changes } = report
  const conclusion = conclusionOf(report)
  const problems = findings.filter(({ status }) => status === 'fail' || status === 'warn')
  const drills = findings.filter(
    ({ kind, figures, requests }) => kind === 'drill' && (figures.length || requests),
  )
  return html`<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
<title>${MARKS[verdict]} ${cluster} ${conclusion}</title>
<style>${{ markup: STYLE }}</style>
<header class="${verdict}">
<h1>${mark(verdict)} ${cluster} ${conclusion}</h1>
<p>${describeScope(report)} <span class="dim">${formatTime(startedAt)}</span></p>
<p>${countsOf(findings)}</p>
</header>
${problems.length > 0 && [html`<h2>What to do</h2>`, problems.toSorted(byStatus).map(problem)]}
${changes && html`<h2>${changesTitle(changes)}</h2><ul>${describeChanges(changes, report).map((line) => html`<li>${line}`)}</ul>`}
<h2>Topology</h2>
${topologyHtml(report)}
${startup && startupHtml(startup)}
${drills.length > 0 && [html`<h2>${drills.some(({ change }) => change) ? 'What users noticed' : 'Drills'}</h2>`, drills.map(drillHtml)]}
${connectionsHtml(report)}
<h2>Checks and evidence</h2>
<p class="dim bars">The bars show when each of them ran.</p>
${findings.toSorted(byStatus).map((finding) => findingHtml(finding, report.seconds))}
</html>
`.markup
}

const mark = (status: Finding['status']) => html`<b class="mark ${status}">${MARKS[status]}</b>`

const ORDER = ['fail', 'warn', 'pass', 'skip'] as const
const byStatus = (one: Finding, other: Finding) => ORDER.indexOf(one.status) - ORDER.indexOf(other.status)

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

const problem = ({ status, name, claim, detail, remedy = '' }: Finding) => html`
<div class="card problem ${status}">
<h3>${mark(status)} ${name}</h3>
<p>${short(detail, MAX_DETAIL)}</p>
<p><b>What to do:</b> ${short(remedy, MAX_DETAIL)}</p>
<small>Expected: ${claim}</small>
</div>`

function findingHtml(finding: Finding, total: number): Markup {
  const { status, name, claim, detail, remedy, evidence, figures, seconds } = finding
  const lines = [...evidence, ...figures.map((figure) => `${figure.name}: ${formatFigure(figure)}`)]
  return html`
<details class="check ${status}"><summary>${mark(status)}<b>${name}</b><span>${short(detail, MAX_SUMMARY)}</span>${timeBar(finding, total)}<small>${seconds.toFixed(1)} s</small></summary>
<p>Expected: ${claim}</p>
${remedy && html`<p>What to do: ${short(remedy, MAX_DETAIL)}</p>`}
<pre>${short(lines.join('\n'), MAX_EVIDENCE, '\nThe rest is in ha-report.json.')}</pre>
</details>`
}

/** Reports of earlier releases don't say when a check began. */
function timeBar({ startedAfter, seconds }: Finding, total: number): Markup {
  if (startedAfter === undefined || !total) return html`<span></span>`
  const percent = (value: number) => ((value / total) * 100).toFixed(1)
  return html`<span class="time"><i style="margin-left:${percent(startedAfter)}%;width:${percent(seconds)}%"></i></span>`
}
