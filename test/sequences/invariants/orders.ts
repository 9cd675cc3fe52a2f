import { parse } from 'yaml'
import type { CommandLine } from '../../simulator/command-line.ts'
import { millisecondsOf } from '../../simulator/play.ts'
import { operationOf } from './turn.ts'

// What users have allowed, judged by their commands alone. The product's tags and timers are what is being tested.

/** What the commands so far say about one cluster. */
export interface Orders {
  /** The repository that created it; undefined for a person at a terminal. */
  readonly owner: string | undefined
  /** The earliest end that somebody has chosen, in milliseconds since the epoch. */
  readonly endsAt: number
  readonly isProtected: boolean
  /** Each `scale` that has not finished, and each command that has given a setting for new machines, which a later command may complete. */
  readonly unfinished: readonly CommandLine[]
}

export const NO_END = Number.POSITIVE_INFINITY
const BACKSTOP = '4h'

const repositoryOfJob = ({ isAction, options }: CommandLine): string | undefined =>
  isAction ? (options['env:GITHUB_REPOSITORY'] ?? 'acme/shop') : undefined

export const newOrders = (line: CommandLine): Orders => ({
  owner: repositoryOfJob(line),
  endsAt: NO_END,
  isProtected: false,
  unfinished: [],
})

/** Whether a workflow uses another repository's cluster without naming the owner. */
export const isForeign = (line: CommandLine, { owner }: Orders): boolean =>
  line.isAction &&
  owner !== undefined &&
  ![repositoryOfJob(line), line.options['cluster-owner']].includes(owner)

export const setsLifetime = (line: CommandLine): boolean =>
  ['up', 'provision-nodes', 'invite'].includes(operationOf(line))

const isMeantToBeShort = ({ options }: CommandLine): boolean =>
  options['teardown'] === 'always' || ('restore-from' in options && options['isolate'] !== 'false')

interface Situation {
  readonly now: number
  /** Whether the cluster has no working server. */
  readonly isNew: boolean
  /** The shortest `ttl` of any earlier command, which a restore or a copy may inherit. */
  readonly earlierTtl: number
}

/** The end that a command chooses; undefined if it chooses none. */
export function chosenEnd(line: CommandLine, orders: Orders, situation: Situation): number | undefined {
  if (!setsLifetime(line)) return undefined
  const { now, isNew, earlierTtl } = situation
  const { ttl, protect, confirm } = line.options
  if (protect === 'true') return NO_END
  if (orders.isProtected && protect !== 'false' && !isNew) return undefined
  if (ttl) {
    const end = now + millisecondsOf(ttl)
    return isNew || confirm || protect === 'false' ? end : Math.max(end, orders.endsAt)
  }
  if (!isNew) return undefined
  const inherits = 'from' in line.options || 'restore-from' in line.options
  const lifetimes = [
    ...(isMeantToBeShort(line) ? [millisecondsOf(BACKSTOP)] : []),
    ...(inherits ? [earlierTtl] : []),
  ]
  return lifetimes.length ? now + Math.min(...lifetimes) : undefined
}

const FOR_NEW_MACHINES = [
  'server-instance-type',
  'agent-instance-type',
  'volume-size',
  'node-setup',
  'node-groups',
]

const ordersNewMachines = (line: CommandLine): boolean =>
  ['up', 'provision-nodes'].includes(operationOf(line)) &&
  FOR_NEW_MACHINES.some((name) => name in line.options)

/** The orders once a command has ended. `end` is its `chosenEnd`. */
export function ordersAfter(
  earlier: Orders,
  line: CommandLine,
  { end, exitCode }: { end: number | undefined; exitCode: number | null },
): Orders {
  const isOpen = (one: CommandLine) =>
    ordersNewMachines(one) || exitCode !== 0 || operationOf(line) !== 'scale'
  const isOrder = ordersNewMachines(line) || (exitCode !== 0 && ['up', 'scale'].includes(operationOf(line)))
  // What was ordered to be deleted with a job is no order for later ones.
  const kept = { ...line, options: { ...line.options, teardown: 'never' } }
  const orders = {
    ...earlier,
    unfinished: [...earlier.unfinished.filter(isOpen), ...(isOrder ? [kept] : [])],
  }
  if (exitCode !== 0 || end === undefined) return orders
  return { ...orders, endsAt: end, isProtected: line.options['protect'] === 'true' }
}

/** A machine that has joined its cluster. */
export interface Member {
  readonly id: string
  readonly name: string
  readonly cluster: string
  readonly role: string
  /** Undefined for an agent of `agents`. */
  readonly group: string | undefined
}

function countsMember({ options }: CommandLine, { role, group = 'agents' }: Member): boolean {
  if (role === 'server') return 'servers' in options
  const listed = parse(options['node-groups'] ?? '[]').map(({ name }) => name)
  if (options['confirm'] && options['node-groups']) return true
  return listed.includes(group) || options['agents'] === '0' || (group === 'agents' && 'agents' in options)
}

/** Whether a command is an order to erase this machine. @param worked whether its cluster worked before the command */
export function ordersErasure(line: CommandLine, member: Member, worked: boolean): boolean {
  const { options } = line
  if (line.cluster !== member.cluster || options['dry-run']) return false
  switch (operationOf(line)) {
    case 'down':
      // Each job is a run of its own.
      return !(line.isAction && (options['only-own'] || options['keep-existing']))
    case 'up':
    case 'provision-nodes':
      return (
        options['teardown'] === 'always' ||
        (options['teardown'] === 'on-failure' && !worked) ||
        ordersNewMachines(line) ||
        (operationOf(line) === 'up' && countsMember(line, member))
      )
    case 'save':
      return options['then'] === 'delete'
    case 'scale':
      return countsMember(line, member)
    case 'recover':
      return 'confirm' in options && member.role === 'server'
    default:
      return false
  }
}
