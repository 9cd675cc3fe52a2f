import { placesOf } from '../../../decisions/failures/suspects.ts'
import { isLogBrief } from '../../../runtime/advice.ts'
import { DETAIL, type RunEvent } from '../../../runtime/events.ts'
import type { Log } from '../../../runtime/log.ts'
import { pluralize } from '../../../runtime/pluralize.ts'
import { changesTitle, describeChanges } from './changes.ts'
import { formatFigure, headlineOf, MARKS } from './conclusion.ts'
import { faultsOf } from './faults.ts'
import { skippedGates } from './gates.ts'
import type { Finding, Report } from './report.ts'
import { describeSimulation, forDisplay, isOnSandboxes, simulationMark } from './simulation.ts'

/**
 * Logs the report, a line for each finding. Failures and warnings become annotations. With `cloud: local`, checks that pass share one line.
 * @param isWritten whether the report has a file: the command line prints that file instead of the lines with events
 */
export function logReport(given: Report, log: Log, isWritten = true): void {
  const report = forDisplay(given)
  const routine = isLogBrief() ? report.findings.filter(isRoutine) : []
  const passed = routine.flatMap(({ name, status }) => (status === 'pass' ? name : []))
  if (passed.length)
    log.info(`${MARKS.pass} ${pluralize(passed.length, 'check')} passed: ${passed.join(', ')}`)
  for (const finding of report.findings) {
    const event = isWritten
      ? ({ type: 'finding', name: finding.name, status: finding.status } as const)
      : undefined
    logFinding(finding, log, routine.includes(finding) ? DETAIL : event)
  }
  if (report.changes)
    log.info([changesTitle(report.changes), ...describeChanges(report.changes, report)].join('\n  '))
  const simulation = describeSimulation(report)
  if (simulation) log.info(simulation, isOnSandboxes(report) ? undefined : DETAIL)
  const isRoutinePass =
    report.verdict === 'pass' &&
    !report.upgrade &&
    passed.length > 0 &&
    !skippedGates(report).length &&
    !report.findings.some(({ application }) => application)
  log.info(headlineOf(report), isRoutinePass ? DETAIL : undefined)
}

const isRoutine = ({ kind, status, change, untested }: Finding) =>
  kind === 'check' && !change && !untested && (status === 'pass' || status === 'skip')

/** Each fault of a failure or a warning is an annotation of its own. */
function logFinding(finding: Finding, log: Log, event: RunEvent | undefined): void {
  const { status, name, figures, facts = [] } = finding
  if (finding.skipReason === 'not-chosen') return
  const probes = figures.find((figure) => figure.name === 'probes failed')
  const requests = probes ? [`Failed requests to your application: ${formatFigure(probes)}`] : []
  for (const { detail, remedy, suspects = [] } of faultsOf(finding)) {
    const line = [
      `${MARKS[status]} ${name}: ${detail}${simulationMark(finding)}`,
      ...facts,
      ...requests,
    ].join('\n- ')
    const places = placesOf(suspects)
    const located = event?.type === 'finding' && places.length ? { ...event, places } : event
    if (status === 'fail') log.error(`${line}\n→ ${remedy}`, located)
    else if (status === 'warn') log.warning(`${line}\n→ ${remedy}`, located)
    else log.info(line, event)
  }
}
