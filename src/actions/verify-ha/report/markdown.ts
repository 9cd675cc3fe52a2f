import { compact } from '../../../runtime/compact.ts'
import { code, plain, table } from '../../../runtime/markdown-table.ts'
import { printableText } from '../../../runtime/printable-text.ts'
import {
  applicationResults,
  applicationTitle,
  clusterResults,
  describeLoss,
  describeUntested,
  FOUND_BY,
  listPlaces,
  otherProblems,
} from './application.ts'
import { changesTitle, describeChanges } from './changes.ts'
import {
  byStatus,
  conclusionOf,
  describeScope,
  figuresTitle,
  formatFigure,
  MAX_DETAIL,
  short,
} from './conclusion.ts'
import { faultsOf } from './faults.ts'
import type { Finding, Report } from './report.ts'
import { describeSimulation, forDisplay, simulationMark, simulationPrefix } from './simulation.ts'
import { describeStartup, knownSteps, type Startup } from './startup.ts'

const MARKS = { pass: '✅', warn: '⚠️', fail: '❌', skip: '➖' } as const

/** The job summary. Output of nodes must not end a cell or become markup. */
export function reportMarkdown(given: Report): string {
  const report = forDisplay(given)
  const probed = applicationResults(report)
  return [
    headline(report),
    ...probed.flatMap(applicationSection),
    ...(probed.length ? ['### Checks'] : []),
    findingsTable(report.findings),
    ...changesList(report),
    ...otherProblems(report).map(problem),
    ...clusterResults(report)
      .filter(({ figures }) => figures.length)
      .map((finding) =>
        compact([`### ${plain(figuresTitle(finding))}`, listFacts(finding), figuresTable(finding)]).join(
          '\n\n',
        ),
      ),
    topologyTable(report),
    ...(report.startup ? [startupTable(report.startup)] : []),
    evidence(report.findings),
  ].join('\n\n')
}

const headline = (report: Report) =>
  [
    `## ${report.verdict === 'pass' ? '✅' : '❌'} ${simulationPrefix(report)}${code(report.cluster)} ${plain(conclusionOf(report))}`,
    ...[describeScope(report), describeSimulation(report)].flatMap((line) => (line ? plain(line) : [])),
  ].join('\n\n')

function applicationSection(finding: Finding): string[] {
  const { status, detail, remedy, parts = [] } = finding
  const rows = parts
    .slice(0, MAX_ROWS)
    .map((part) => [
      plain(part.name),
      FOUND_BY[part.foundBy],
      plain(listPlaces(part)),
      plain(describeLoss(part)),
    ])
  return [
    `### ${MARKS[status]} ${plain(applicationTitle(finding))}${simulationMark(finding)}`,
    plainDetail(detail),
    listFacts(finding),
    remedy ? `**What to do:** ${plainDetail(remedy)}` : '',
    rows.length ? table(['part', 'why', 'nodes', 'result'], rows) : '',
    plainDetail(describeUntested(finding)),
    figuresTable(finding),
  ].filter(Boolean)
}

const findingsTable = (findings: readonly Finding[]) =>
  table(
    ['', 'check', 'result', { right: 'time' }],
    findings.map(({ status, name, detail, seconds, simulated }) => [
      MARKS[status],
      name,
      `${plainDetail(detail)}${simulationMark({ simulated })}`,
      `${seconds.toFixed(1)} s`,
    ]),
  )

const changesList = (report: Report) =>
  report.changes
    ? [
        `### ${plain(changesTitle(report.changes))}`,
        describeChanges(report.changes, report)
          .map((line) => `- ${plainDetail(line)}`)
          .join('\n'),
      ]
    : []

const listFacts = ({ facts = [] }: Finding) => facts.map((fact) => `- ${plainDetail(fact)}`).join('\n')

const plainDetail = (text: string) => plain(short(text, MAX_DETAIL))

const problem = (finding: Finding) =>
  [
    `### ${MARKS[finding.status]} ${finding.name}${simulationMark(finding)}`,
    ...faultsOf(finding).map(({ detail, remedy }, index) => {
      const expected = index === 0 ? `Expected: ${plain(finding.claim)}  \n` : ''
      return `${expected}Found: ${plainDetail(detail)}  \n**What to do:** ${plainDetail(remedy)}`
    }),
  ].join('\n\n')

const figuresTable = ({ figures }: Finding) =>
  figures.some(({ expected }) => expected)
    ? table(
        ['measured', { right: '' }, 'expected', 'guides say', 'because'],
        figures.map((figure) => [
          plain(figure.name),
          formatFigure(figure),
          figure.expected ?? '',
          figure.guides ?? '',
          figure.source ?? '',
        ]),
      )
    : table(
        ['measured', { right: '' }],
        figures.map((figure) => [plain(figure.name), formatFigure(figure)]),
      )

// Longer tables are cut.
const MAX_ROWS = 60

function topologyTable({ topology }: Report): string {
  const rows = topology
    .slice(0, MAX_ROWS)
    .map(({ name, role, zone, instanceType, instanceId, address }) => [
      plain(name),
      role,
      plain(zone),
      plain(instanceType),
      code(instanceId),
      plain(address),
    ])
  const more = topology.length > MAX_ROWS ? `\n\n… and ${topology.length - MAX_ROWS} more.` : ''
  const withoutEmptyColumns = (cells: string[]) =>
    cells.filter((_, column) => !rows.length || rows.some((row) => row[column]))
  const head = withoutEmptyColumns(['node', 'role', 'zone', 'type', 'instance', 'address'])
  return `### Topology\n\n${table(head, rows.map(withoutEmptyColumns))}${more}`
}

/** The seconds after which each node had finished each step. */
function startupTable(startup: Startup): string {
  const shown = knownSteps(startup.nodes)
  const rows = startup.nodes.map((node) => [
    plain(node.name),
    ...shown.map(([step]) => node[step]?.toFixed(0) ?? ''),
  ])
  const head = shown.map(([, label]) => ({ right: label }))
  return `### Start\n\n${plain(describeStartup(startup))} Seconds until each node had finished each step:\n\n${table(['node', ...head], rows)}`
}

// GitHub discards summaries above 1 MiB, and some checks have a line for each pair of nodes.
const MAX_EVIDENCE_LINES = 100
const MAX_LINE = 300

/** Failures first, then warnings. */
function evidence(findings: readonly Finding[]): string {
  const shown = findings.filter((finding) => finding.evidence.length).toSorted(byStatus)
  const lines = shown.flatMap((finding) => [finding.name, ...evidenceLines(finding)])
  return `<details><summary>Evidence</summary>\n\n\`\`\`text\n${printableText(lines.join('\n')).replaceAll('```', "'''")}\n\`\`\`\n\n</details>`
}

function evidenceLines({ evidence: all }: Finding): string[] {
  const more = all.length - MAX_EVIDENCE_LINES
  return [
    ...all.slice(0, MAX_EVIDENCE_LINES).map((line) => `  ${short(line, MAX_LINE)}`),
    ...(more > 0 ? [`  … and ${more} more lines in ha-report.json (output report-path)`] : []),
  ]
}
