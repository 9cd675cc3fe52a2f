import * as z from 'zod'
import type { CheckContext } from '../../actions/verify-ha/checks/probes/check-context.ts'
import { answers, queryNodes } from '../../actions/verify-ha/checks/probes/query-nodes.ts'
import type { ClusterNode } from '../../decisions/state/nodes.ts'
import { throwIfAwsTrouble } from '../../platform/aws/aws-trouble.ts'
import { defineScript, pythonProgram } from '../../platform/nodes/define-script.ts'
import { firstLineOf } from '../../runtime/errors.ts'
import { DETAIL } from '../../runtime/events.ts'
import { listNames } from '../../runtime/name-ranges.ts'
import { type Probe, waitFor } from '../../runtime/wait-for.ts'
import { type Application, findApplication } from '../diagnosis/application.ts'
import { isActive, SYSTEM } from '../diagnosis/look-up.ts'
import { readLinks } from '../diagnosis/read-links.ts'
import { readWorkloads } from '../diagnosis/read-workloads.ts'
import type { Snapshot } from '../diagnosis/snapshot.ts'
import { findStatefulWorkloads, type StatefulWorkload } from '../diagnosis/stateful.ts'
import { awaitOtherDrill } from './other-drill.ts'
import { addressOf } from './probe-address.ts'
import { START_SECONDS, startProbes } from './probe-application.ts'
import { stopRequests } from './probe-scripts.ts'
import awaitParts from './scripts/await-parts.py'

const QUERY = { logsOf: [], maxLines: 0, maxPacked: 0, withinSeconds: 30, withTraffic: false }

export const readPods = (
  { runner, signal }: CheckContext,
  servers: readonly ClusterNode[],
): Promise<Snapshot> => readWorkloads(runner, servers, QUERY, signal)

/** What a drill with `probe` can hit. */
export interface Workloads {
  /** Undefined if the pods behind the URL are unknown. */
  readonly application: Application | undefined
  readonly stateful: readonly StatefulWorkload[]
}

/**
 * Finds the pods behind `probe`, requests it, and follows the connections that they have meanwhile.
 * @throws UserError if the application does not answer, or another run has begun a drill
 */
export async function observeWorkloads(context: CheckContext): Promise<Workloads> {
  const { probe, runner, signal, log } = context
  if (!probe) return { application: undefined, stateful: [] }
  const address = await addressOf(context, probe)
  const servers = (await context.nodes()).servers.filter(({ state }) => state === 'running').slice(0, 1)
  const first = await awaitReady(context, servers, (snapshot) => findApplication(snapshot, address))
  const front = first && findApplication(first, address)
  if (!front) return { application: undefined, stateful: first ? findStatefulWorkloads(first) : [] }
  // A node has one probe, so this one would end that of a drill which has begun during the wait.
  await awaitOtherDrill(context)
  await startProbes({ ...context, application: front }, probe, servers, true)
  const links = await readLinks(runner, servers, { namespaces: front.namespaces, withinSeconds: 30 }, signal)
  await queryNodes(context, stopRequests('probe'), servers)
  signal.throwIfAborted()
  const find = (snapshot: Snapshot) => findApplication(snapshot, address, links)
  // A pod that was still starting may be a part, and may have had no address yet.
  const isStale = first.pods.some((pod) => pod.namespace !== SYSTEM && isActive(pod) && !pod.ready)
  const latest = (isStale && (await awaitReady(context, servers, find))) || first
  const application = find(latest)
  if (application) log.info(`your application: ${application.parts.map(({ owner }) => owner).join(', ')}`)
  return { application, stateful: findStatefulWorkloads(latest) }
}

/** The workloads once the application's pods are ready, or at the deadline. Undefined after an error. */
const awaitReady = (
  context: CheckContext,
  servers: readonly ClusterNode[],
  find: (snapshot: Snapshot) => Application | undefined,
) =>
  waitFor({
    ...context,
    what: `the pods behind ${context.probe}`,
    withinSeconds: START_SECONDS,
    next: '',
    probe: async (secondsLeft): Promise<Probe<Snapshot | undefined>> => {
      try {
        const snapshot = await readPods(context, servers)
        return find(snapshot)?.isReady === false && secondsLeft
          ? { notYet: 'not all are ready' }
          : { done: snapshot }
      } catch (error) {
        context.signal.throwIfAborted()
        throwIfAwsTrouble(error)
        context.log.info(`the pods could not be listed: ${firstLineOf(error)}`, DETAIL)
        return { done: undefined }
      }
    },
  })

/** Waits on a server until each owner has so many ready pods. Answers with some that don't. */
export const partsScript = (counts: Record<string, number>, withinSeconds: number) =>
  defineScript({
    name: 'await-parts',
    body: pythonProgram(awaitParts),
    settings: { PARTS: JSON.stringify(counts), WITHIN: String(withinSeconds) },
    answer: z.object({ missing: z.array(z.string()) }),
  })

/** Waits until each workload has as many ready pods as before. @returns those that don't at the deadline, as text */
export async function awaitReadyPods(
  context: CheckContext,
  servers: readonly ClusterNode[],
  workloads: readonly { owner: string; pods: readonly unknown[] }[],
  withinSeconds: number,
): Promise<string> {
  if (!workloads.length) return ''
  const counts = Object.fromEntries(workloads.map(({ owner, pods }) => [owner, pods.length]))
  return await waitFor({
    ...context,
    what: 'the pods of your application',
    withinSeconds,
    next: '',
    probe: async (secondsLeft): Promise<Probe<string>> => {
      const script = partsScript(counts, Math.min(15, Math.ceil(secondsLeft)))
      const [result] = answers(await queryNodes(context, script, servers))
      const missing = result ? listNames(result.answer.missing) : 'no answer'
      return missing && secondsLeft ? { notYet: missing } : { done: missing }
    },
  })
}
