import type { Context, ResolvedContext } from '../../context/context.ts'
import { watchHealthChecks } from '../../phases/balancer/health-checks.ts'
import type { ActionIo } from '../../runtime/define-action.ts'
import { measureStartup, withStartup } from './measure-startup.ts'
import { publishReport, type ReportOutput } from './publish-report.ts'
import { type Report, verdictOf } from './report/report.ts'
import { startVerification } from './start-verification.ts'
import { requestOf } from './verification-request.ts'
import { type EndOfStart, verifyCluster } from './verify-cluster.ts'
import { type VerifyInputs, verifyOptions } from './verify-inputs.ts'

/** How an operation verifies its cluster. Only one that starts a cluster has `wait-for`. */
export type Verification = VerifyInputs & {
  readonly 'wait-for'?: 'verified' | 'nodes'
  /** Whether this run has restored a backup, which the cluster is then compared with. */
  readonly restored?: boolean
  /** Where the start has created the test pods, if it has. */
  readonly testNamespace?: string | undefined
  /** Set if the start has left it to the verification to watch the load balancer's health checks, and then to connect the job. */
  readonly connect?: (context: ResolvedContext) => Promise<unknown>
}

/** What has happened before a verification. Times are in milliseconds since the epoch. */
interface Preceding {
  /** When the run began. */
  readonly startedAt: number
  /** When the cluster was ready, if that was in an earlier step. */
  readonly readyAt?: number | undefined
  /** What was measured during a change. */
  readonly during?: Report | undefined
  /** Begins the part of the start that runs beside the checks. */
  readonly endOfStart?: (() => EndOfStart) | undefined
}

/**
 * The verification that ends an operation: now, or in the background until the end of the job.
 * @throws UserError when the verdict is fail
 */
export async function verifyRun(
  context: Context,
  inputs: Verification,
  io: ActionIo<ReportOutput>,
  { startedAt, readyAt, during, endOfStart }: Preceding,
): Promise<void> {
  const options = { ...verifyOptions(inputs, io), restored: inputs.restored }
  if (inputs['wait-for'] === 'nodes') {
    if (io.hasPostStep) return startVerification(requestOf(context, { inputs, options, startedAt }), io)
    io.log.notice(
      'wait-for: nodes has no effect here, because nothing would collect the verdict later. Verifying now.',
    )
  }
  // Start-up times are measured while the checks run, so that this adds no delay.
  const startup = inputs['wait-for'] && measureStartup(context, startedAt, readyAt)
  const verified = { ...context, log: io.log }
  const report = await verifyCluster(
    verified,
    { ...options, testNamespace: inputs.testNamespace },
    context.spec,
    endOfStart?.(),
  )
  const findings = [...report.findings, ...(during?.findings ?? [])]
  const verdict = report.verdict === 'pass' ? verdictOf(findings) : report.verdict
  const upgrade = during?.upgrade && { upgrade: during.upgrade }
  await publishReport(withStartup({ ...report, findings, verdict, ...upgrade }, await startup), io, inputs)
}

export function endStart(
  context: ResolvedContext,
  connect: (context: ResolvedContext) => Promise<unknown>,
): EndOfStart {
  const watched = watchHealthChecks(context)
  const ended = watched.then(() => connect(context))
  // The verification reports the error once its checks have cleaned up.
  ended.catch(() => undefined)
  return { awaitBalancer: () => watched, awaitStart: () => ended }
}
