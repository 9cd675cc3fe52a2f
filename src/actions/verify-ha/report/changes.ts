import { formatNames } from '../../../runtime/name-ranges.ts'
import { formatFigure } from './conclusion.ts'
import type { Changes, Finding, Report } from './report.ts'

/** The report with what has changed since an earlier one, if there is one. */
export const compare = (report: Report, earlier: { readonly report: Report } | undefined): Report =>
  earlier ? { ...report, changes: changesSince(earlier.report, report) } : report

/** What is different from an earlier report of this cluster, or of another one. Pure. */
export function changesSince(earlier: Report, report: Report): Changes {
  const before = new Map(earlier.findings.map((finding) => [finding.name, finding]))
  return {
    since: earlier.startedAt,
    ...(earlier.cluster === report.cluster ? {} : { cluster: earlier.cluster }),
    ...(earlier.rke2Version === report.rke2Version ? {} : { rke2Version: earlier.rke2Version }),
    checks: report.findings.flatMap(({ name, status }) => {
      const old = before.get(name)?.status
      return old && old !== status ? { name, before: old, after: status } : []
    }),
    nodes: nodeChanges(earlier, report),
    outages: report.findings.flatMap((finding) => outageChanges(finding, before.get(finding.name))),
  }
}

function nodeChanges(earlier: Report, report: Report): Changes['nodes'] {
  const idsOf = ({ cluster, topology }: Report) =>
    new Map(topology.map(({ name, instanceId }) => [name.replace(`${cluster}-`, ''), instanceId]))
  const [old, now] = [idsOf(earlier), idsOf(report)]
  const stayed = [...now].filter(([name]) => old.has(name))
  const replaced = stayed.filter(([name, id]) => old.get(name) !== id)
  return {
    gone: [...old.keys()].filter((name) => !now.has(name)),
    added: [...now.keys()].filter((name) => !old.has(name)),
    // If all machines are different, the cluster was created again, and a list of them would not help.
    replaced: replaced.length < stayed.length ? replaced.map(([name]) => name) : [],
  }
}

function outageChanges({ kind, name, figures }: Finding, before: Finding | undefined): Changes['outages'] {
  if (kind !== 'drill') return []
  return figures.flatMap(({ name: figure, unit, value }) => {
    const old = before?.figures.find((one) => one.name === figure && one.unit === unit)
    return old && unit !== 'count' ? { drill: name, name: figure, unit, before: old.value, after: value } : []
  })
}

/** A line for each kind of change, the worst first. */
export function describeChanges({ rke2Version, checks, nodes, outages }: Changes, report: Report): string[] {
  const line = (label: string, names: readonly string[]) =>
    names.length ? [`${label}: ${formatNames(names)}`] : []
  const checksLine = (label: string, which: (change: Changes['checks'][number]) => boolean) =>
    line(
      label,
      checks.filter(which).map(({ name }) => name),
    )
  const lines = [
    ...checksLine('newly failing', ({ after }) => after === 'fail'),
    ...checksLine('new warnings', ({ after }) => after === 'warn'),
    ...checksLine('fixed', ({ before, after }) => after === 'pass' && before !== 'skip'),
    ...checksLine('no longer checked', ({ after }) => after === 'skip'),
    ...checksLine('checked again', ({ before, after }) => after === 'pass' && before === 'skip'),
    ...(rke2Version ? [`RKE2 ${rke2Version} → ${report.rke2Version}`] : []),
    ...line('removed nodes', nodes.gone),
    ...line('new nodes', nodes.added),
    ...line('replaced nodes', nodes.replaced),
    ...outages.flatMap(({ drill, name, unit, before, after }) => {
      const [old, now] = [before, after].map((value) => formatFigure({ name, unit, value }))
      return old === now ? [] : `${drill}, ${name}: ${old} → ${now}`
    }),
  ]
  return lines.length ? lines : ['nothing']
}

/** `Changes since 2026-11-21 15:00 UTC`. */
export const changesTitle = ({ since, cluster }: Changes): string =>
  `Changes since ${formatTime(since)}${cluster ? ` (${cluster})` : ''}`

/** `2026-11-21 15:00 UTC`. */
export const formatTime = (iso: string): string => `${iso.slice(0, 16).replace('T', ' ')} UTC`
