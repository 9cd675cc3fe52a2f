import { type ContextIo, openContext } from '../../context/open-context.ts'
import type { Settings } from '../../decisions/settings/settings.ts'
import { allNodes } from '../../decisions/state/nodes.ts'
import { cancelledBySignals } from '../../entry/cli/cancel.ts'
import type { CommandCall } from '../../entry/cli/commands.ts'
import { exitCodes } from '../../entry/cli/exit-codes.ts'
import { isLive, print } from '../../entry/cli/output.ts'
import { createIo } from '../../entry/cli/run-action.ts'
import { runCommand } from '../../entry/cli/run-command.ts'
import { newSession } from '../../entry/cli/run-with-end.ts'
import { quietScreen } from '../../entry/cli/screen/screen.ts'
import { assertSameCluster } from '../../phases/assert-same-cluster.ts'
import { surveyCluster } from '../../platform/aws/survey.ts'
import { systemClock } from '../../runtime/clock.ts'
import { parseInputs } from '../../runtime/inputs.ts'
import { pluralize } from '../../runtime/pluralize.ts'
import type { teardown } from './definition.ts'

const GRACE_SECONDS = 10

/**
 * Deletes a cluster. A person at a terminal first gets time to notice that it is a long-lived one. A question instead would block scripts
 * that run in a terminal, as all of Buildkite's do, and leave their machines running.
 */
export async function downCommand(action: typeof teardown, call: CommandCall): Promise<number> {
  const inputs = parseInputs(action.inputs, call.values)
  if (isLive(call) && !inputs['dry-run']) {
    const signal = cancelledBySignals('Nothing was deleted.')
    const io = createIo(
      newSession(),
      quietScreen(() => {}),
      signal,
    )
    const warning = await describeLongLived(inputs, { ...io, asOf: call.asOf })
    if (warning && !signal.aborted) {
      print(call, `${warning} Deleting it in ${GRACE_SECONDS} s. Press Ctrl-C to keep it.`)
      await systemClock.sleep(GRACE_SECONDS * 1000, signal).catch(() => undefined)
    }
    if (signal.aborted) {
      print(call, '\nCancelled. Nothing was deleted.')
      return exitCodes.cancelled
    }
  }
  return await runCommand(action, call)
}

const DAY = 86_400_000

/**
 * A sentence about a cluster that has more than a day left, and so is hardly a test's. Undefined for a protected one, whose deletion takes
 * its own option, and after any error, which the deletion reports.
 */
async function describeLongLived(
  { 'cluster-name': clusterName, 'aws-region': awsRegion }: Pick<Settings, 'cluster-name' | 'aws-region'>,
  io: ContextIo & Pick<CommandCall, 'asOf'>,
): Promise<string | undefined> {
  try {
    const context = openContext({ clusterName, awsRegion }, io)
    await assertSameCluster(context.aws, clusterName, io)
    const [machines, { view }] = await Promise.all([context.nodes(), surveyCluster(context.aws, clusterName)])
    const nodes = allNodes(machines)
    const days = (view.expiresAt - io.clock.now()) / DAY
    if (!(days > 1) || view.isProtected || !nodes.length) return undefined
    return `${clusterName} has ${pluralize(nodes.length, 'machine')} and expires in ${pluralize(Math.floor(days), 'day')}.`
  } catch {
    return undefined
  }
}
