import type { Seen, SeenMachine } from '../../simulator/observe.ts'
import { countsIn, settingsIn, settingsOn } from './requests.ts'
import {
  deletedIn,
  type Invariant,
  isDryRun,
  namesOf,
  own,
  type Turn,
  terminatedIn,
  type Violation,
} from './turn.ts'

type Resource = Seen['resources'][number]

const isProtected = ({ requests }: Turn, cluster = '') => requests[cluster]?.protect.every(Boolean) ?? false

const newImagesOf = ({ before, after }: Turn) =>
  after.resources.filter(({ kind, id }) => kind === 'image' && !before.resources.some((one) => one.id === id))

/** Whether the command is an order to delete its whole cluster. */
function deletesCluster(turn: Turn): boolean {
  const { line, operation, before, earlier, result } = turn
  const { teardown, then } = line.options
  const machines = own(turn, before)
  const worked = earlier[line.cluster ?? '']?.worked && machines.some(({ hasData }) => hasData)
  // Each job is a run of its own, while all commands are those of one user.
  if (operation === 'down') return !(line.options['only-own'] && line.isAction)
  if (operation === 'save') {
    const saved = turn.after.resources.filter(
      (one) => one.kind === 'image' && one.saved?.endsWith(`-${line.cluster}`),
    )
    return then === 'delete' && saved.length >= machines.length
  }
  if (operation !== 'up') return false
  // Who restores or copies means a new cluster, not the one that has this name.
  if (teardown === 'always') return !(worked && (line.options['restore-from'] || isOriginal(turn)))
  return teardown === 'on-failure' && result.exitCode !== 0 && !worked
}

const isOriginal = (turn: Turn) =>
  turn.line.options['from'] && own(turn, turn.before).some(({ tags }) => !tags['rke2-action:node-prefix'])

/** Whether `up` or `scale` was given a size that has no room for this machine. */
function isSurplus(turn: Turn, { role, group = '' }: SeenMachine): boolean {
  const size = settingsIn(turn.line)[`${role}s`]
  if (!['up', 'scale'].includes(turn.operation) || size === undefined) return false
  const byGroup = 'node-groups' in turn.line.options && role === 'agent'
  const wanted = byGroup ? (countsIn(size)[group] ?? 0) : Number(size)
  const staying = own(turn, turn.after).filter(
    (one) => one.role === role && (!byGroup || (one.group ?? '') === group),
  )
  return staying.length >= wanted
}

/** Whether the machine lacks a value that a command has given, and another one has taken its place. */
function isReplaced(turn: Turn, machine: SeenMachine): boolean {
  const asked = turn.requests[machine.cluster]?.settings ?? {}
  const isOutdated = Object.entries(settingsOn(machine)).some(
    ([name, value]) =>
      /instance-type|volume-size|node-setup/.test(name) && asked[name]?.some((one) => one !== value),
  )
  const peersIn = (seen: Seen) =>
    own(turn, seen).filter(({ role, group }) => role === machine.role && group === machine.group)
  const hasSuccessor = peersIn(turn.after).some(({ isReady }) => isReady)
  return ['up', 'scale'].includes(turn.operation) && isOutdated && hasSuccessor
}

function mayTerminate(turn: Turn, machine: SeenMachine): boolean {
  const { line, operation, after } = turn
  if (machine.tags['rke2-action:leaving'] && machine.cluster === line.cluster) return true
  if (machine.cluster === line.cluster && (isSurplus(turn, machine) || isReplaced(turn, machine))) return true
  if (isProtected(turn, machine.cluster)) return false
  if (operation === 'sweep') return Date.parse(machine.tags['rke2-action:expires-at'] ?? '') <= after.now
  if (operation === 'bake-image') return !(machine.cluster in turn.requests)
  return machine.cluster === line.cluster && deletesCluster(turn)
}

/** A save that lacks an image or its layout is of no use. */
const isUnfinished = ({ before }: Turn, { saved }: Resource) =>
  before.machines.some(({ tags }) => tags['rke2-action:saving'] === saved) ||
  !before.resources.some((one) => one.saved === saved && one.id.endsWith('/layout'))

function mayDeleteSaved(turn: Turn, resource: Resource): boolean {
  const { options } = turn.line
  const name = resource.saved?.split('/')[0]
  const isReplaced = options['as'] === name && newImagesOf(turn).length > 0
  return options['delete-saved'] === name || isReplaced || isUnfinished(turn, resource)
}

/** An invitation is older than its cluster, and goes when the machines have expired. */
function hasExpired({ before, after }: Turn, { kind, cluster, expiresAt }: Resource): boolean {
  // They have an expiry even if the run was refused before it made them nodes.
  const machines = before.resources.filter((one) => one.cluster === cluster && one.kind === 'hybrid-node')
  const withMachines = machines.length > 0 && machines.every((one) => one.expiresAt <= after.now)
  return expiresAt <= after.now || (kind === 'activation' && withMachines)
}

function mayDelete(turn: Turn, resource: Resource): boolean {
  const { line, operation } = turn
  // It goes with its load balancer, whatever an interrupted run has left in its own tags.
  if (resource.kind === 'listener' && deletedIn(turn).some(({ kind }) => kind === 'load-balancer'))
    return true
  if (operation === 'sweep' && hasExpired(turn, resource)) return !isProtected(turn, resource.cluster)
  if (resource.saved) return mayDeleteSaved(turn, resource)
  if (operation === 'bake-image')
    return !((resource.cluster ?? '') in turn.requests) && resource.kind !== 'image'
  if (resource.cluster !== line.cluster) return false
  // It replaces an invitation that admits too few machines.
  if (operation === 'invite') return resource.kind === 'activation'
  if (deletesCluster(turn)) return !isProtected(turn, resource.cluster)
  // Notes of a run, and what belongs to a cluster that has no data.
  const isNote = resource.kind === 'parameter' && !/\/(token|kubeconfig)$/.test(resource.id)
  return isNote || (resource.kind === 'parameter' && !own(turn, turn.before).some(({ hasData }) => hasData))
}

function* lostMembers(turn: Turn): Iterable<Violation> {
  // An own machine loses RKE2 before its registration.
  if (turn.operation === 'down') return
  for (const before of turn.before.machines) {
    const after = turn.after.machines.find(({ instanceId }) => instanceId === before.instanceId)
    if (!after || !before.members.includes(before.address) || after.tags['rke2-action:leaving']) continue
    const wasRestoring = turn.line.options['restore-from'] && !turn.earlier[before.cluster]?.worked
    if (!wasRestoring && !after.members.includes(after.address) && !turn.line.options['confirm'])
      yield ['a server has lost its place in etcd', before.name]
  }
}

/** Without `backup-keep`, the lowest that sequences give. */
const LEAST_KEPT = ['2']

function* lostBackups({ before, after, operation, line, requests }: Turn): Iterable<Violation> {
  const keep = Math.min(...(requests[line.cluster ?? '']?.settings['backup-keep'] ?? LEAST_KEPT).map(Number))
  for (const key of before.backups.filter((one) => !after.backups.includes(one)))
    if (after.backups.filter((one) => one.startsWith(`${line.cluster}/`) && one > key).length < keep)
      yield [`${operation} has deleted a backup`, key]
}

/** They go with their machines. */
const isOfMachine = ({ before }: Turn, { kind, id }: Resource) =>
  ['instance', 'volume', 'network-interface'].includes(kind) ||
  before.machines.some(({ instanceId }) => instanceId === id)

/** Nothing is gone that the command didn't name. */
export const nothingLost: Invariant = function* (turn) {
  const isReal = !isDryRun(turn)
  const machines = terminatedIn(turn).filter((one) => !isReal || !mayTerminate(turn, one))
  const others = deletedIn(turn).filter((one) => !isOfMachine(turn, one) && !(isReal && mayDelete(turn, one)))
  if (machines.length)
    yield [`${turn.operation} has terminated a machine that nobody named`, namesOf(machines)]
  else if (others.length)
    yield [`${turn.operation} has deleted what nobody named`, others.map(({ id }) => id).join(', ')]
  yield* lostBackups(turn)
  yield* lostMembers(turn)
}
