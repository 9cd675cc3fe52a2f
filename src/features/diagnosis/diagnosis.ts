import { stripVTControlCharacters } from 'node:util'
import { type Cause, findCause } from '../../decisions/failures/causes.ts'
import type { ClusterNode } from '../../decisions/state/nodes.ts'
import { plain, table } from '../../runtime/markdown-table.ts'
import { listNames } from '../../runtime/name-ranges.ts'
import { step } from '../../runtime/next-step.ts'
import type { NodeLog } from './collect-logs.ts'

/** State and logs of one machine. `log` and `pods` are empty if the machine could not be reached. */
export interface NodeDiagnosis extends Omit<NodeLog, 'node'> {
  machine: ClusterNode
  /** The machine's console output, if it could not be reached. */
  console: string
  /** Which of the machine's full logs the archive lacks, as a sentence without subject. */
  missing?: string | undefined
}

/** One diagnosis per machine. A machine that is not running has a fault instead of a log. @param consoles by instance id */
export function diagnoses(
  machines: readonly ClusterNode[],
  logs: readonly NodeLog[],
  consoles: ReadonlyMap<string, string> = new Map(),
): NodeDiagnosis[] {
  const logOf = new Map(logs.map((log) => [log.node.instanceId, log]))
  return machines.map((machine) => {
    const silent = { log: '', pods: '', fault: `the machine is ${machine.state}` }
    const { log, pods, fault } = logOf.get(machine.instanceId) ?? silent
    return { machine, log, pods, console: consoles.get(machine.instanceId) ?? '', fault }
  })
}

/** Logs of pods are not searched: at a normal start they have messages that are a cause elsewhere. */
const causeOf = ({ log, console }: NodeDiagnosis): Cause | undefined => findCause(log) ?? findCause(console)

const isStopped = ({ log }: NodeDiagnosis) => /^ActiveState=(?!active$)/m.test(log)

const MOST_WHOLE = 12

/** The machines whose whole logs are worth collecting: at most 12 of those that answered, servers first, then machines with problems. */
export const chooseForWholeLogs = (found: readonly NodeDiagnosis[]): ClusterNode[] =>
  found
    .filter(({ fault }) => !fault)
    .toSorted((one, other) => rankOf(one) - rankOf(other))
    .slice(0, MOST_WHOLE)
    .map(({ machine }) => machine)

function rankOf(one: NodeDiagnosis): number {
  if (one.machine.role === 'server') return 0
  return causeOf(one) || isStopped(one) ? 1 : 2
}

/** Machines that answer, but that the API does not know: somebody deleted their Node, or they have never joined. */
function withoutNode(found: readonly NodeDiagnosis[]): NodeDiagnosis[] {
  const registered = found.flatMap(({ log }) =>
    [...(/^== nodes\nNAME .*\n((?:\S.*\n)+)/m.exec(log)?.[1] ?? '').matchAll(/^\S+/gm)].map(String),
  )
  return registered.length
    ? found.filter(({ machine, fault }) => !fault && !registered.includes(machine.name))
    : []
}

const MOST_LINES = 10
const MOST_NAMES = 4

/** What to read first, in at most ten lines: each known cause with its nodes and what to do, then machines that did not answer. */
export function diagnosisLines(cluster: string, found: readonly NodeDiagnosis[]): string[] {
  if (!found.length) return [`${cluster} has no machines.`]
  const silent = found.filter(({ fault }) => fault)
  const lines = [
    ...groupNames(found, (one) => {
      const known = causeOf(one)
      const message = known?.message ? ` (${stripVTControlCharacters(known.message)})` : ''
      return known && `${known.cause}${message}. To fix: ${known.change}`
    }),
    ...groupNames(silent, ({ fault }) => fault),
    ...groupNames(
      withoutNode(found),
      () => `no Node in the cluster. To fix: run ${step('cluster')} again to register it`,
    ),
  ]
  const first = `${cluster}: ${found.length - silent.length} of ${found.length} machines responded.`
  const notes = groupNames(found, ({ missing }) => missing).slice(0, 2)
  if (!lines.length) return [first, `No known errors were found in their logs. ${nextStep(found)}`, ...notes]
  const shown = lines.slice(0, MOST_LINES - 2 - notes.length)
  const more = lines.length - shown.length
  return [first, ...shown, ...(more ? [`And ${more} more: see the table.`] : []), ...notes]
}

/** `c-server-1, c-server-2: the disk is full`, the text with the most machines first. */
function groupNames(
  found: readonly NodeDiagnosis[],
  textOf: (one: NodeDiagnosis) => string | undefined,
): string[] {
  const groups = new Map<string, string[]>()
  for (const one of found) {
    const text = textOf(one)
    if (text) groups.set(text, [...(groups.get(text) ?? []), one.machine.name])
  }
  return [...groups]
    .toSorted(([, one], [, other]) => other.length - one.length)
    .map(([text, names]) => `${listNames(names, MOST_NAMES)}: ${text}`)
}

function nextStep(found: readonly NodeDiagnosis[]): string {
  const stopped = found.find(isStopped)
  if (stopped)
    return `RKE2 is not running on ${stopped.machine.name}. Start with the journal in its node.log.`
  const unready = found
    .map(({ log }) => /^== pods that are not ready\n(\S.*)/m.exec(log)?.[1])
    .find((line) => line !== undefined)
  if (unready) return `Start with this pod: ${unready}`
  return found.some(({ log }) => /^== pods that are not ready$/m.test(log))
    ? 'RKE2 is running on all nodes, and the system pods are ready.'
    : 'No server has listed the system pods.'
}

/** The diagnosis as Markdown for the job summary, with a table of all machines. */
export function diagnosisTable(cluster: string, found: readonly NodeDiagnosis[]): string {
  const title = `### Diagnosis of ${cluster}\n\n`
  if (found.length === 0) return `${title}The cluster has no machines.\n`
  const rows = found.map((one) => {
    const { machine, fault } = one
    const known = causeOf(one)
    const finding = [fault && plain(fault), known && `**${plain(known.cause)}**: ${plain(known.change)}`]
      .filter(Boolean)
      .join('; ')
    return [
      plain(machine.name),
      machine.instanceId,
      plain(machine.zone),
      machine.state,
      finding || 'no known error in its log',
    ]
  })
  const lines = diagnosisLines(cluster, found).map((line) => `- ${plain(line)}\n`)
  return `${title}${lines.join('')}\n${table(['node', 'machine', 'zone', 'state', 'finding'], rows)}\n`
}
