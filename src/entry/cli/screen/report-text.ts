import { styleText } from 'node:util'
import {
  applicationResults,
  applicationTitle,
  clusterResults,
  describeLoss,
  describeUntested,
  FOUND_BY,
  listPlaces,
} from '../../../actions/verify-ha/report/application.ts'
import { changesTitle, describeChanges } from '../../../actions/verify-ha/report/changes.ts'
import {
  describeExpected,
  describeScope,
  figuresTitle,
  formatFigure,
  headlineOf,
} from '../../../actions/verify-ha/report/conclusion.ts'
import type { Finding, Report } from '../../../actions/verify-ha/report/report.ts'
import {
  describeSimulation,
  forDisplay,
  simulationMark,
} from '../../../actions/verify-ha/report/simulation.ts'
import { pluralize } from '../../../runtime/pluralize.ts'
import { wrap } from './wrap.ts'

const MARKS = {
  pass: styleText('green', '✓'),
  warn: styleText('yellow', '!'),
  fail: styleText('red', '✗'),
  skip: styleText('dim', '-'),
} as const

/** The report as text for a terminal that is `width` columns wide. */
export function reportText(given: Report, width: number): string {
  const report = forDisplay(given)
  const measured = clusterResults(report).filter(({ figures }) => figures.length)
  const title = wrap(headlineOf(report), width - 4)
  const scope = [describeScope(report), describeSimulation(report)].flatMap((line) =>
    line ? wrap(line, width - 4) : [],
  )
  return [
    `  ${MARKS[report.verdict]} ${title.map((line) => styleText('bold', line)).join('\n    ')}\n    ${scope.join('\n    ')}`,
    ...applicationResults(report).map((finding) => applicationLines(finding, width)),
    findingLines(report.findings, width),
    ...measured.map((finding) => drillLines(finding, width)),
    ...changeLines(report, width),
    topologyLines(report),
  ].join('\n\n')
}

function applicationLines(finding: Finding, width: number): string {
  const parts = (finding.parts ?? []).map(
    (part) => `${part.name} (${FOUND_BY[part.foundBy]}) ${describeLoss(part)}: ${listPlaces(part)}`,
  )
  return [
    `  ${styleText('bold', applicationTitle(finding))}`,
    ...[...parts, describeUntested(finding)]
      .filter(Boolean)
      .map((line) => `    ${wrap(line, width - 6).join('\n      ')}`),
    alignColumns(finding.figures.map((figure) => [figure.name, formatFigure(figure)])),
  ].join('\n')
}

function findingLines(findings: readonly Finding[], width: number): string {
  // A check that got no answer because of another finding needs no line of its own.
  const isBare = ({ follows, undecided }: Finding) => follows && undecided
  const chosen = findings.filter((finding) => finding.skipReason !== 'not-chosen' && !isBare(finding))
  const bare = findings.filter(isBare)
  const column = longest(chosen.map(({ name }) => name))
  const indent = column + 6
  const rows = chosen.flatMap(
    (finding) => finding.faults?.map((fault) => ({ ...finding, ...fault })) ?? finding,
  )
  const lines = rows.map(({ status, name, detail, facts = [], remedy, simulated }) => {
    const [verdict, advice] = [`${detail}${simulationMark({ simulated })}`, remedy ? [`→ ${remedy}`] : []]
    const below = facts.length ? [...facts.map((fact) => `- ${fact}`), ...advice] : []
    const text = [
      ...wrap(facts.length ? verdict : [verdict, ...advice].join(' '), width - indent),
      ...below.map((line) => wrap(line, width - indent - 2).join('\n  ')),
    ]
    return `  ${MARKS[status]} ${name.padEnd(column)}  ${text.join('\n').replaceAll('\n', `\n${' '.repeat(indent)}`)}`
  })
  const others = findings.filter(({ skipReason }) => skipReason === 'not-chosen').length
  const unknown = `unknown until this is fixed: ${bare.map(({ name }) => name).join(', ')}`
  return [
    ...lines,
    ...(bare.length ? [`  ${MARKS.skip} ${wrap(unknown, width - 4).join('\n    ')}`] : []),
    ...(others ? [`  ${MARKS.skip} ${pluralize(others, 'other check')} not selected`] : []),
  ].join('\n')
}

/** The lines of a drill. An expected value goes below its number if it does not fit beside it. */
function drillLines(finding: Finding, width: number): string {
  const { figures } = finding
  const columns = alignColumns(figures.map((figure) => [figure.name, formatFigure(figure)])).split('\n')
  const indent = longest(columns) + 2
  const lines = figures.map((figure, at) => {
    const [column = '', expected] = [columns[at], describeExpected(figure)]
    if (!expected) return column
    return indent + expected.length <= width
      ? `${column.padEnd(indent)}${expected}`
      : [column, ...wrap(expected, width - 6)].join('\n      ')
  })
  return `  ${styleText('bold', figuresTitle(finding))}\n${lines.join('\n')}`
}

const changeLines = (report: Report, width: number) =>
  report.changes
    ? [
        `  ${styleText('bold', changesTitle(report.changes))}\n${describeChanges(report.changes, report)
          .map((line) => `    ${wrap(line, width - 4).join('\n    ')}`)
          .join('\n')}`,
      ]
    : []

const topologyLines = ({ topology }: Report) =>
  `  ${styleText('bold', 'Topology')}\n${alignColumns(
    topology.map((one) => [one.name, one.zone, one.instanceType, one.instanceId, one.address]),
  )}`

/** An indented table. */
export function alignColumns(rows: readonly (readonly string[])[]): string {
  const widths = rows[0]?.map((_, column) => longest(rows.map((row) => row[column] ?? ''))) ?? []
  return rows
    .map((row) => `    ${row.map((cell, column) => cell.padEnd(widths[column] ?? 0)).join('  ')}`.trimEnd())
    .join('\n')
}

const longest = (texts: readonly string[]) => Math.max(0, ...texts.map((text) => text.length))
