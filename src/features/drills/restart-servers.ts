import * as z from 'zod'
import type { CheckContext } from '../../actions/verify-ha/checks/probes/check-context.ts'
import { queryAnyNode } from '../../actions/verify-ha/checks/probes/query-nodes.ts'
import { fail, pass, type Verdict } from '../../actions/verify-ha/checks/verdict/check.ts'
import { runPhase } from '../../context/phase.ts'
import type { ClusterNode } from '../../decisions/state/nodes.ts'
import { defineScript, end } from '../../platform/nodes/define-script.ts'
import { progressOf } from '../../runtime/events.ts'
import { pluralizeAll } from '../../runtime/pluralize.ts'
import type { Drill } from './drill.ts'
import { failIfGapTooLong, requestEvidence, requestFigures } from './evaluate-loss.ts'
import { figure } from './expected-figures.ts'
import { failIfNotReady } from './find-leader.ts'
import { runSafely } from './run-safely.ts'
import body from './scripts/restart-server.sh'
import { waitForRecovery } from './wait-for-recovery.ts'
import type { Writing } from './while-writing.ts'
import type { Writes } from './writer-scripts.ts'

export const restartServers: Drill = {
  name: 'restart-servers',
  claim:
    'Writes continue while the RKE2 service restarts on one server at a time. etcd and the API server are not restarted.',
  run: restartAll,
}

const restartScript = () =>
  defineScript({
    name: 'restart-server',
    body,
    causesOutage: true,
    answer: z.object({ seconds: z.number(), end }),
    // After a power loss RKE2 was measured to need 132 s; a restart is much less work.
    timeoutSeconds: 600,
  })

/** The progress of the drill. */
interface Restarts {
  readonly servers: readonly ClusterNode[]
  /** Seconds until RKE2 was ready again, of each server that was restarted. */
  readonly seconds: number[]
  writes?: Writes
}

async function restartAll(context: CheckContext, longestWriteGap: number): Promise<Verdict> {
  const { servers } = await context.nodes()
  const notReady = failIfNotReady(servers)
  if (notReady) return notReady
  const [writer, ...others] = servers
  if (!writer)
    return fail(
      'no-servers',
      'not started: there are no servers',
      'Run the drill again when the etcd check passes.',
    )
  // The writer restarts last, so that the others are measured even if its own API goes down.
  const restarts: Restarts = { servers: [...others, writer], seconds: [] }
  return await runSafely(context, writer, {
    victims: [],
    measure: (writing) => runPhase('restart-servers', context, (own) => restart(own, writing, restarts)),
    judge: (error) => judge(restarts, error, longestWriteGap),
  })
}

async function restart(context: CheckContext, { read, note }: Writing, restarts: Restarts): Promise<void> {
  for (const server of restarts.servers) {
    context.log.info(...progressOf([server.name], restarts.seconds.length, restarts.servers.length))
    note(`restarting RKE2 on ${server.name}`)
    const { seconds } = await queryAnyNode(context, restartScript(), [server])
    // The next server must not stop before this one has recovered.
    await waitForRecovery(context)
    restarts.seconds.push(seconds)
    restarts.writes = await read()
  }
}

function judge(
  { servers, seconds, writes }: Restarts,
  error: string | undefined,
  longestWriteGap: number,
): Verdict {
  const more = {
    evidence: [
      ...servers.flatMap(({ name }, at) =>
        seconds[at] === undefined ? [] : [`${name}: RKE2 was ready after ${seconds[at]} s`],
      ),
      ...(writes ? requestEvidence(writes) : []),
    ],
    figures: [
      ...(writes ? requestFigures(writes, API_STAYS) : []),
      ...(seconds.length ? [figure('longest restart', Math.max(...seconds), 's')] : []),
    ],
  }
  if (error || !writes)
    return fail(
      'not-recovered',
      `${servers[seconds.length]?.name ?? 'the last server'} is not back: ${error ?? 'there were no writes'}`,
      'Read journalctl -u rke2-server there. The remaining servers were not restarted.',
      more,
    )
  return (
    failIfGapTooLong(
      writes,
      longestWriteGap,
      'etcd and the API server should keep running while RKE2 restarts. Their logs in /var/log/pods show why they exited.',
      more,
    ) ??
    pass(
      `RKE2 was restarted on ${pluralizeAll(servers.length, 'server')}: writes failed for ${(writes.longestGapMs / 1000).toFixed(1)} s at most (limit ${longestWriteGap} s)`,
      more,
    )
  )
}

const API_STAYS = 'etcd and the API server keep running while RKE2 restarts'
