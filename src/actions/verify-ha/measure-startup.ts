import type { Context } from '../../context/context.ts'
import { allNodes, idsOf } from '../../decisions/state/nodes.ts'
import { sourceOf } from '../../platform/machines/find-machines.ts'
import { BATCH } from '../../platform/nodes/node-runner.ts'
import { readStartTimes, type StartTimes } from '../../platform/nodes/start-times.ts'
import { firstLineOf } from '../../runtime/errors.ts'
import type { Report } from './report/report.ts'
import type { Startup } from './report/startup.ts'

/**
 * The start-up times of the machines that this run has started, as the machines report them. Call it once `kubectl`
 * works. It runs one command on the machines, and can run beside the checks.
 * @param startedAt when the run began, in milliseconds since the epoch
 * @returns undefined if the run started no machine, or if they can't be queried, which is no reason to fail
 */
export async function measureStartup(
  context: Context,
  startedAt: number,
  readyAt = context.clock.now(),
): Promise<Startup | undefined> {
  const seconds = (readyAt - startedAt) / 1000
  try {
    const started = await startedMachines(context, startedAt)
    if (!started.length) return undefined
    const outcomes = await context.runner.run(
      readStartTimes(startedAt / 1000),
      started.map(({ node }) => node),
    )
    const nodes = started.flatMap(({ node, launchedAt }, index) => {
      const outcome = outcomes[index]
      const times = { launched: launchedAt / 1000, ...(outcome?.ok ? outcome.answer : {}) }
      const steps = sinceStart(times, startedAt)
      return Object.keys(steps).length ? { name: node.name, ...steps } : []
    })
    return nodes.length ? { startedAt: new Date(startedAt).toISOString(), seconds, nodes } : undefined
  } catch (error) {
    if (!context.signal.aborted) context.log.info(`the report has no startup times: ${firstLineOf(error)}`)
    return undefined
  }
}

/** The machines that this run has started, as many as one command reaches. Without launch times, all machines count. */
async function startedMachines(context: Context, startedAt: number) {
  const nodes = allNodes(await context.nodes())
    .filter(({ state }) => state === 'running')
    .slice(0, BATCH)
  const times = nodes[0] && (await sourceOf(nodes[0]).launchTimes?.(context.aws, idsOf(nodes)))
  return nodes
    .map((node) => ({ node, launchedAt: times?.find(({ id }) => id === node.instanceId)?.launchedAt ?? 0 }))
    .filter(({ launchedAt }) => !times || launchedAt >= startedAt - 1000)
}

/**
 * The seconds from the start of the run to the end of each step, rounded to a tenth. Steps that ended before the run
 * are left out, such as the download of RKE2 on a baked image.
 */
const sinceStart = (times: StartTimes & { launched: number }, startedAt: number) =>
  Object.fromEntries(
    Object.entries(times).flatMap(([step, time = 0]) => {
      const after = Math.round(time * 10 - startedAt / 100) / 10
      return after > -1 ? [[step, Math.max(0, after)]] : []
    }),
  )

/** The report with the start-up times of the same run. Its `balancer` finding tells when the load balancer worked. */
export function withStartup(report: Report, startup: Startup | undefined): Report {
  if (!startup) return report
  const balancer = report.findings.find(({ name, status }) => name === 'balancer' && status === 'pass')
  const before = (Date.parse(report.startedAt) - Date.parse(startup.startedAt)) / 1000
  const balanced =
    balancer && Math.round((before + (balancer.startedAfter ?? 0) + balancer.seconds) * 10) / 10
  return { ...report, startup: { ...startup, ...(balanced === undefined ? {} : { balanced }) } }
}
