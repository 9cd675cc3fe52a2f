import { pluralize } from '../../../runtime/pluralize.ts'
import type { Finding, Report } from './report.ts'

export type ReportedPart = NonNullable<Finding['parts']>[number]

/** The names of the figures that measure the probe. A name serves as a key, here and in `compare-with`. */
const OF_PROBE = [
  'longest probe gap',
  'longest partial outage',
  'probes answered',
  'probes failed',
  'probes failed for',
  'slowest 1 % of probes',
]
const isOfProbe = ({ name }: Finding['figures'][number]) => OF_PROBE.includes(name)

/** A failure of the cluster must not appear under the application's heading. */
const isAboutApplication = ({ kind, status, application, figures }: Finding) =>
  kind === 'drill' && figures.some(isOfProbe) && (status !== 'fail' || application === 'failed')

/** The finding with only the application's figures and requests, or with only the cluster's. */
function narrow(finding: Finding, toApplication: boolean): Finding {
  const requests = finding.requests?.filter((series) => Boolean(series.toApplication) === toApplication)
  const figures = finding.figures.filter((figure) => isOfProbe(figure) === toApplication)
  return { ...finding, figures, ...(!toApplication && { facts: undefined }), ...(requests && { requests }) }
}

/** The drills and changes that had a probe, with only the application's figures and requests. */
export const applicationResults = ({ findings }: Report): Finding[] =>
  findings.filter(isAboutApplication).map((finding) => narrow(finding, true))

/** The drills and changes with their remaining figures and requests. */
export const clusterResults = ({ findings }: Report): Finding[] =>
  findings
    .map((finding) => (isAboutApplication(finding) ? narrow(finding, false) : finding))
    .filter(({ kind, figures, requests }) => kind === 'drill' && (figures.length || requests?.length))

export const applicationTitle = ({ name }: Finding): string => `Your application during ${name}`

export const FOUND_BY = {
  probe: 'gets the requests',
  connection: 'seen in connections',
  configuration: 'named in configuration',
} as const

/** `lost 1 of 3 pods` */
export function describeLoss({ pods }: ReportedPart): string {
  const lost = pods.filter((pod) => pod.lost).length
  if (!lost) return pods.length ? 'not hit' : 'had no ready pod'
  return pods.length === 1 ? 'lost its only pod' : `lost ${lost} of ${pods.length} pods`
}

const MAX_NODES = 8

/** Where a part runs, the lost nodes first: `server-1 (2 pods, lost)`. */
export function placesOf({ pods }: ReportedPart): { text: string; isLost: boolean }[] {
  const nodes = new Map(
    pods.toSorted((a, b) => Number(b.lost) - Number(a.lost)).map(({ node, lost }) => [node, lost]),
  )
  const places = [...nodes].slice(0, MAX_NODES).map(([node, isLost]) => {
    const count = pods.filter((pod) => pod.node === node).length
    const notes = [count > 1 && `${count} pods`, isLost && 'lost'].filter(Boolean).join(', ')
    return { text: notes ? `${node} (${notes})` : node, isLost }
  })
  const more = nodes.size - places.length
  return more ? [...places, { text: pluralize(more, 'more node'), isLost: false }] : places
}

export const listPlaces = (part: ReportedPart): string =>
  placesOf(part)
    .map(({ text }) => text)
    .join(', ')

/** A sentence on the single-node workloads that the drill did not test. Empty if there are none. */
export function describeUntested({ notTested = [] }: Finding): string {
  const list = notTested.map(({ name, node }) => `${name} (only on ${node})`).join(', ')
  return list && `Not tested: ${list}. No connection from the application was seen.`
}

/** The failures and warnings that the application's section does not already show. */
export const otherProblems = ({ findings }: Report): Finding[] =>
  findings.filter((finding) => ['fail', 'warn'].includes(finding.status) && !isAboutApplication(finding))
