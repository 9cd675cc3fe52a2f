import type { Context } from '../../context/context.ts'
import { type ContextIo, openContext } from '../../context/open-context.ts'
import { withRenewedCredentials } from '../../context/with-renewed-credentials.ts'
import type { MachineCounts } from '../../decisions/state/nodes.ts'
import { readRequest } from '../../settings/read-request.ts'
import { withStoredSettings } from '../../settings/settings-to-verify.ts'
import type { ClusterSpec } from '../../settings/table/spec.ts'
import { measureStartup, withStartup } from './measure-startup.ts'
import type { ReportPaths } from './publish-report.ts'
import type { Report } from './report/report.ts'
import { type VerifyOptions, verifyCluster } from './verify-cluster.ts'
import { outlivesCredentials, suiteSeconds } from './verify-inputs.ts'

/** A verification as data, which another process or the post step can carry out. It contains no secret. */
export interface VerificationRequest {
  readonly cluster: string
  readonly region: string
  readonly whenBusy: Pick<ClusterSpec, 'onBusy' | 'timeout'>
  readonly wanted: MachineCounts
  /** How long to keep the cluster in seconds if the verdict is not pass. */
  readonly holdOnFailure?: number | undefined
  /** When the step began, and when the cluster was up, in milliseconds since the epoch. */
  readonly startedAt: number
  readonly reachedAt: number
  readonly options: VerifyOptions
  readonly paths: ReportPaths
}

/** @param run the step that creates the cluster, which began at `startedAt`, in milliseconds since the epoch */
export const requestOf = (
  { aws, spec, clock }: Context,
  { inputs, options, startedAt }: { inputs: ReportPaths; options: VerifyOptions; startedAt: number },
): VerificationRequest => ({
  cluster: spec.clusterName,
  region: aws.region,
  whenBusy: { onBusy: spec.onBusy, timeout: spec.timeout },
  wanted: { servers: spec.servers, agents: spec.agents },
  holdOnFailure: spec.holdOnFailure,
  startedAt,
  reachedAt: clock.now(),
  options,
  paths: {
    'report-path': inputs['report-path'],
    'html-path': inputs['html-path'],
    'junit-path': inputs['junit-path'],
    'compare-with': inputs['compare-with'],
  },
})

const givenOf = ({ cluster, region, whenBusy, holdOnFailure }: VerificationRequest) =>
  readRequest({
    'cluster-name': cluster,
    'aws-region': region,
    'on-busy': whenBusy.onBusy,
    timeout: whenBusy.timeout,
    'hold-on-failure': holdOnFailure,
  })

export const contextOf = (request: VerificationRequest, io: ContextIo): Context =>
  openContext(givenOf(request).spec, io)

/** Verifies the cluster by the settings that it was created with. */
export async function verifyRequested(request: VerificationRequest, io: ContextIo): Promise<Report> {
  const { options, wanted, startedAt, reachedAt } = request
  const context = await withStoredSettings(contextOf(request, io), givenOf(request).requested)
  const verify = () => verifyCluster(context, options, wanted)
  const [report, startup] = await Promise.all([
    outlivesCredentials(options) ? withRenewedCredentials(context, io.env, verify) : verify(),
    measureStartup(context, startedAt),
  ])
  return withStartup(report, startup && { ...startup, seconds: (reachedAt - startedAt) / 1000 })
}

/** How long to wait for the verdict at the end of the job, in seconds. */
export const longestSeconds = ({ whenBusy, options }: VerificationRequest): number =>
  whenBusy.timeout + suiteSeconds(options)
