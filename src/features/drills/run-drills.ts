import { join } from 'node:path'
import type { CheckContext } from '../../actions/verify-ha/checks/probes/check-context.ts'
import { fail, skip, type Verdict } from '../../actions/verify-ha/checks/verdict/check.ts'
import { toFinding } from '../../actions/verify-ha/findings.ts'
import type { Finding } from '../../actions/verify-ha/report/report.ts'
import { trafficCsv } from '../../actions/verify-ha/report/traffic.ts'
import { writeText } from '../../actions/verify-ha/report/write-views.ts'
import type { VerifyOptions } from '../../actions/verify-ha/verify-cluster.ts'
import type { ClusterNodes } from '../../decisions/state/nodes.ts'
import { drillsOf, selectDrills } from './all-drills.ts'
import type { Drill } from './drill.ts'
import { findVictim } from './find-victim.ts'
import { runDrill } from './run-drill.ts'
import type { TrafficOptions } from './traffic-inputs.ts'

/** Runs the selected drills one at a time, until one fails. */
export async function runDrills(
  context: CheckContext,
  {
    checked,
    nodes,
    startedAt: since,
  }: { checked: readonly Finding[]; nodes: ClusterNodes; startedAt: number },
  options: VerifyOptions,
): Promise<Finding[]> {
  const drills = await selectDrills(drillsOf(options, nodes.servers.length))
  const findings: Finding[] = []
  let victim: string | undefined
  // Looked up once, because the first drill may move the pod.
  const findOnce = async () =>
    (victim ??= options.victim && (await findVictim(context, options.victim, drills)))
  for (const drill of drills) {
    const startedAt = context.clock.now()
    const survived = findings.flatMap(({ application, losses = [] }) =>
      application === 'survived' ? losses.flatMap((loss) => loss.nodes) : [],
    )
    const verdict =
      notStarted([...checked, ...findings], nodes) ??
      (await runDrill(context, drill, { ...options, findVictim: findOnce, survived }))
    const finding = await measuredFinding(context, { ...drill, verdict, startedAt }, options.traffic)
    findings.push({ startedAfter: (startedAt - since) / 1000, ...finding })
  }
  return findings
}

/** The finding of a drill or a change, with what users have noticed meanwhile. Writes the raw log of its requests. */
export async function measuredFinding(
  { clock, log }: CheckContext,
  { verdict, startedAt, ...drill }: Pick<Drill, 'name' | 'claim'> & { verdict: Verdict; startedAt: number },
  options: TrafficOptions | undefined,
): Promise<Finding> {
  const { traffic } = verdict
  const finding = toFinding('drill', drill, verdict, (clock.now() - startedAt) / 1000)
  if (!traffic || !options) return finding
  const requestLog = join(options.directory, `${drill.name}.csv`)
  const fault = await writeText(requestLog, trafficCsv(traffic))
  if (fault) log.warning(fault)
  return fault ? finding : { ...finding, requestLog }
}

/** Why a drill must not start on a cluster with these findings; undefined if it may. */
function notStarted(findings: readonly Finding[], { servers }: ClusterNodes): Verdict | undefined {
  const failed = findings.filter(({ status }) => status === 'fail').map(({ name }) => name)
  if (failed.length) return skip(`not started, because these failed: ${failed.join(', ')}`)
  if (servers.some(({ lacks }) => lacks))
    return fail(
      'split-roles',
      'not started: drills need etcd and the API server on every server',
      'Leave the drills out for this cluster.',
      { undecided: true },
    )
  if (findings.find(({ name }) => name === 'etcd')?.status !== 'skip') return undefined
  return fail(
    'etcd-unchecked',
    'not started: the etcd check was left out',
    'Select the etcd check too, because a drill only starts on a healthy cluster.',
  )
}
