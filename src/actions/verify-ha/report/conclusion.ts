import { compact } from '../../../runtime/compact.ts'
import { listNames } from '../../../runtime/name-ranges.ts'
import { pluralize } from '../../../runtime/pluralize.ts'
import { describeSkippedGates, isGate } from './gates.ts'
import type { Finding, Report } from './report.ts'
import { simulationPrefix } from './simulation.ts'

export const MARKS = { pass: '✓', warn: '!', fail: '✗', skip: '-' } as const

/** The most names of unchecked checks that the headline lists. */
const MOST_NAMES = 5

/** The verdict in one line, such as "In a simulation, demo is highly available". */
export const headlineOf = (report: Report): string =>
  `${simulationPrefix(report)}${report.cluster} ${conclusionOf(report)}`

/** The names of what has failed, and the cause of the first. The names come first, as a commit status is cut off. Undefined if nothing has. */
export function describeFailures({ findings }: Report): string | undefined {
  const failed = findings
    .filter(({ status }) => status === 'fail')
    .toSorted((one, other) => Number(one.undecided ?? false) - Number(other.undecided ?? false))
  const [suspect] = failed[0]?.suspects ?? []
  const cause = `${suspect ? `suspect ${suspect.key}: ` : ''}${failed[0]?.detail}`
  return failed[0] && `${failed.map(({ name }) => name).join(', ')}: ${cause}`
}

/** The result as text that follows the cluster's name, such as "is highly available". */
export function conclusionOf(report: Report): string {
  const { upgrade, verdict } = report
  if (!upgrade) return withApplication(report)
  const { from, to, done, nodes } = upgrade
  const count = `${done} of ${pluralize(nodes, 'node')}`
  const isRestart = from === to
  const versions = isRestart ? `with ${to}` : `from ${from} to ${to}`
  if (done < nodes) return `stopped ${isRestart ? 'restarting' : 'upgrading'} ${versions} after ${count}`
  const result = `${isRestart ? 'restarted' : 'upgraded'} ${versions}, ${count}`
  if (verdict === 'pass') return withCaveats(result, caveatOf('not checked', describeSkippedGates(report)))
  const health = healthOf(report)
  return health.startsWith(PASSED_CHECKS) ? `${result}, and ${health}` : `${result}, but ${health}`
}

/**
 * The cluster's health, and how the application did in the drills. An application that fails a drill is no fault of
 * the cluster, and one that no drill has hit is not known to survive.
 */
function withApplication(report: Report): string {
  const drillsWhere = (result: Finding['application']) =>
    namesOf(report.findings, ({ application, change }) => application === result && !change)
  const failed = drillsWhere('failed')
  const untested = drillsWhere('untested')
  const survived = drillsWhere('survived')
  const refused = namesOf(
    report.findings,
    ({ application, status }) => application === 'untested' && status === 'fail',
  )
  const others = report.findings.filter(({ name }) => !failed.includes(name) && !refused.includes(name))
  if (others.some(({ status }) => status === 'fail')) return healthOf(report)
  if (failed.length) return `${PASSED_CHECKS}your application failed: ${failed.join(', ')}`
  if (refused.length) return `${PASSED_CHECKS}a drill could not run: ${refused.join(', ')}`
  const unhit = describeSpared(report)
  const spared = unhit && `, but ${unhit}`
  if (survived.length)
    return `${healthOf(report)}, and your application survived ${survived.join(', ')}${spared}`
  return `${healthOf(report)}${untested.length ? ', but no drill is known to have hit your application' : spared}`
}

/**
 * Says what the drills have spared of the application, or returns ''. The first that applies: single-node parts that
 * were not hit; stateful parts with a pod that was never lost; the parts that get the probe's requests, if none was hit.
 */
function describeSpared({ findings }: Report): string {
  const parts = findings.flatMap((finding) => finding.parts ?? [])
  const hit = parts.filter(({ pods }) => pods.some(({ lost }) => lost))
  const spared = parts.filter((part) => !hit.some(({ name }) => name === part.name))
  const single = [...new Set(spared.flatMap(({ name, singleNode }) => (singleNode ? name : [])))]
  const verbs = single.length > 1 ? 'each run on one node and were' : 'runs on one node and was'
  if (single.length) return `${listNames(single)} ${verbs} not hit`
  const lost = findings.flatMap(({ losses = [] }) => losses.flatMap(({ nodes }) => nodes))
  const stateful = parts.filter((part) => part.stateful && part.pods.some(({ node }) => !lost.includes(node)))
  if (hit.length && stateful.length)
    return `not every pod of ${listNames(stateful.map(({ name }) => name))} was lost`
  const frontOf = (some: typeof parts) =>
    listNames(some.flatMap(({ name, foundBy }) => (foundBy === 'probe' ? name : [])))
  return hit.length && !frontOf(hit) ? `${frontOf(spared)} lost no pod` : ''
}

const PASSED_CHECKS = 'passed its checks, but '

function healthOf(report: Report): string {
  const { verdict, findings, topology } = report
  const failed = namesOf(findings, ({ status }) => status === 'fail')
  const unchecked = leftOut(findings)
  const change = conclusionOfChange(findings, topology)
  if (change) return change
  if (verdict === 'fail') {
    if (failed.length && findings.every(({ status, undecided }) => status !== 'fail' || undecided))
      return `could not be verified: ${failed.join(', ')}`
    // Without the etcd check, a failure is about something else, such as the CIS benchmark.
    const result = unchecked.includes('etcd') ? 'failed the selected checks' : 'is not highly available'
    return `${result}: ${failed.join(', ') || 'nothing was checked'}`
  }
  return describePass(report)
}

/** The checks that the user has left out. */
const leftOut = (findings: readonly Finding[]) =>
  namesOf(findings, (finding) => finding.skipReason === 'not-chosen' || finding.skippedUntil !== undefined)

/** The names of the warnings that limit a pass. Any other warning is only advice. */
const seriousWarnings = (findings: readonly Finding[]) =>
  namesOf(findings, (finding) => Boolean(finding.limitsVerdict || finding.reducesAvailability))

/** What limits a pass: `not checked: conformance, disk` and `warnings: zones`. */
export const caveatsOf = (report: Report): string[] => [
  ...(simulationPrefix(report) ? ['simulated RKE2'] : []),
  ...describeLimits(report),
  ...compact([describeSpared(report)]),
]

/** The caveats about the cluster itself. A headline has other places for the simulation and the application. */
function describeLimits(report: Report): string[] {
  const { findings, topology } = report
  const gates = describeSkippedGates(report)
  const prevented = findings.flatMap(({ name, status, untested }) => {
    if (!untested || isGate(name)) return []
    return status === 'skip' ? name : `part of ${name}`
  })
  const others = [...leftOut(findings), ...prevented].filter((name) => !gates.includes(name))
  const servers = topology.filter(({ role }) => role === 'server').length
  return [
    ...caveatOf('not checked', [
      ...gates,
      ...(others.length > MOST_NAMES ? [`${others.length} others`] : others),
    ]),
    ...caveatOf(
      'missing',
      findings.flatMap(({ missing = [] }) => missing),
    ),
    ...caveatOf('pending', report.pendingSettings ?? []),
    ...caveatOf('warnings', seriousWarnings(findings)),
    // If servers were missing, a check would have failed.
    ...(servers && servers % 2 === 0
      ? [`${servers} servers tolerate no more failures than ${servers - 1}`]
      : []),
  ]
}

function describePass(report: Report): string {
  const { topology } = report
  // What a drill says about an application follows in the headline, and doesn't limit the cluster's health.
  const findings = report.findings.filter(({ application }) => !application)
  const caveats = describeLimits({ ...report, findings })
  const servers = topology.filter(({ role }) => role === 'server').length
  const isWhole = !leftOut(findings).length && !seriousWarnings(findings).length
  if (isWhole && findings.some(({ skipReason }) => skipReason === 'isolated'))
    return withCaveats('has a healthy control plane', ['isolated: no workloads', ...caveats])
  if (isWhole && servers === 1)
    return withCaveats('is healthy', ['one server: no fault tolerance', ...caveats])
  return caveats.length ? withCaveats('passed the selected checks', caveats) : 'is highly available'
}

/**
 * The conclusion from what was measured during `upgrade` or `scale`; undefined if other findings decide it. It claims
 * nothing about the cluster's present health, which that measurement doesn't show.
 */
function conclusionOfChange(findings: readonly Finding[], topology: Report['topology']): string | undefined {
  // No stage of a change follows one that has failed.
  const change = findings.findLast((finding) => finding.change)
  if (!change || change.undecided) return undefined
  const others = findings.filter((finding) => !finding.change)
  if (change.status !== 'fail') {
    if (others.length) return undefined
    return change.name === 'scale'
      ? `now has ${sizeOf(topology)}, and lost no writes`
      : `lost no writes during the ${change.name}`
  }
  if (others.some(({ status }) => status === 'fail')) return undefined
  return `${others.length ? PASSED_CHECKS : ''}had a failure during ${change.name}`
}

/** The heading of a finding's figures. */
export const figuresTitle = ({ name, change }: Finding): string => `${change ? 'During' : 'Drill'} ${name}`

const namesOf = (findings: readonly Finding[], which: (finding: Finding) => boolean) =>
  findings.filter(which).map(({ name }) => name)

const caveatOf = (label: string, names: readonly string[]) =>
  names.length ? [`${label}: ${names.join(', ')}`] : []

const withCaveats = (result: string, caveats: readonly string[]) =>
  caveats.length ? `${result} (${caveats.join('; ')})` : result

function sizeOf(topology: Report['topology']): string {
  const servers = topology.filter(({ role }) => role === 'server').length
  return `${pluralize(servers, 'server')} and ${pluralize(topology.length - servers, 'agent')}`
}

/** The cluster that was checked, and how long it took. */
export function describeScope(report: Report): string {
  const { topology, rke2Version, region, seconds, upgrade, verdict } = report
  // The heading of an upgrade that has passed does not mention the cluster's health.
  const health = upgrade && verdict === 'pass' ? `The cluster ${healthOf(report)}. ` : ''
  const isMixed = upgrade && upgrade.from !== upgrade.to && upgrade.done < upgrade.nodes
  const versions = isMixed ? `between ${upgrade.from} and ${upgrade.to}` : rke2Version
  return `${health}${sizeOf(topology)}, RKE2 ${versions}${region && `, ${region}`}; checked in ${seconds.toFixed(0)} s.`
}

/** `3.4 s`, `25 ms`, `120`, `3 of 200 (1.5 %)`. */
export function formatFigure({ name, value, unit, of }: Finding['figures'][number]): string {
  // Probes are more frequent while they fail, so a percentage would overstate what a client sees.
  if (of && name === 'probes failed') return `${value} of ${of}`
  if (of) return `${value} of ${of} (${((value / of) * 100).toFixed(1)} %)`
  if (unit === 'count') return String(value)
  if (unit === 'ms' && value < 1000) return `${Math.round(value)} ms`
  return `${(unit === 'ms' ? value / 1000 : value).toFixed(1)} s`
}

/** Some checks list each pair of nodes, which is too long for a web page. */
export const MAX_DETAIL = 2_000

/** @param more what follows if the text was cut */
export const short = (text: string, maxLength: number, more = ''): string =>
  text.length > maxLength ? `${text.slice(0, maxLength)} …${more}` : text

/** What to compare a figure with: `expected: 6 to 7 s; guides say 15 s`. Empty if there is nothing. */
export const describeExpected = ({ expected, guides }: Finding['figures'][number]) =>
  [expected ? `expected: ${expected}` : '', guides ? `guides say ${guides}` : ''].filter(Boolean).join('; ')

export const ORDER = ['fail', 'warn', 'pass', 'skip'] as const

export const byStatus = (one: Finding, other: Finding) =>
  ORDER.indexOf(one.status) - ORDER.indexOf(other.status)
