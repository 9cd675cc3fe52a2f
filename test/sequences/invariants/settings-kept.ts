import { versionOf } from '../../simulator/account/internet.ts'
import type { SeenMachine } from '../../simulator/observe.ts'
import { backupsOn, configOf, countsIn, settingsIn, settingsOn, sizeOf } from './requests.ts'
import { hasSucceeded, type Invariant, namesOf, own, type Turn, type Violation } from './turn.ts'

function* compare(turn: Turn, what: string, shown: Record<string, string | undefined>): Iterable<Violation> {
  const settings = turn.requests[turn.line.cluster ?? '']?.settings ?? {}
  for (const [name, value] of Object.entries(shown)) {
    const allowed = settings[name]
    if (value !== undefined && allowed && !allowed.includes(value))
      yield [
        `after ${turn.operation} ${what} has another ${name.replace(/ of .*/, '')}`,
        `${value}, not ${allowed.join(' or ')}`,
      ]
  }
}

/** Machines that this command has launched or configured. */
function* newNodes(turn: Turn): Iterable<Violation> {
  const before = own(turn, turn.before)
  const asked = turn.operation === 'up' && turn.line.options['rke2-version']
  const versions = before.flatMap(({ version }) => version ?? [])
  if (asked && versions.length) versions.push(versionOf(asked))
  for (const machine of own(turn, turn.after)) {
    const earlier = before.find(({ instanceId }) => instanceId === machine.instanceId)
    if (earlier?.node) continue
    // Its type and disk are from its launch.
    const { type, volumeSize, artifactsUrl } = earlier ? ({} as SeenMachine) : machine
    yield* compare(turn, 'a new node', settingsOn({ ...machine, type, volumeSize, artifactsUrl }))
    if (machine.version && versions.length && !versions.includes(machine.version))
      yield [`after ${turn.operation} a new node has another version`, `${machine.version}, not ${versions}`]
  }
}

function* oldNodes(turn: Turn): Iterable<Violation> {
  const { operation, line, result } = turn
  for (const before of turn.before.machines) {
    const after = turn.after.machines.find(({ instanceId }) => instanceId === before.instanceId)
    if (!after?.config || !before.config || !before.isReady) continue
    const isUpgraded = ['up', 'upgrade'].includes(operation) && before.cluster === line.cluster
    const [was, is] = [before, after].map(({ config }) => JSON.parse(configOf(config)))
    const keys = Object.keys({ ...was, ...is }).filter((key) => was[key] !== is[key])
    if (!isUpgraded && (keys.length || before.version !== after.version))
      yield [`${operation} has changed a node`, before.name]
    if (isUpgraded && keys.length) yield* compare(turn, 'a node', { 'rke2-config': configOf(after.config) })
    for (const key of keys.filter(
      (one) => isUpgraded && line.options['rke2-config'] && !result.text.includes(one),
    ))
      yield ['upgrade has changed a key of rke2-config without naming it', key]
  }
}

function* versionsKept({ operation, line, before, after }: Turn): Iterable<Violation> {
  const isAsked = line.options['rke2-version'] || line.options['rke2-config']
  if (operation !== 'up' || isAsked) return
  const running = before.machines.flatMap(({ version }) => version ?? [])
  for (const { name, version, instanceId } of after.machines)
    if (
      version &&
      !running.includes(version) &&
      before.machines.some((one) => one.instanceId === instanceId && one.isReady)
    )
      yield ['up has brought a version unasked', name]
}

function* upgraded(turn: Turn): Iterable<Violation> {
  const machines = own(turn, turn.after)
  const channel = turn.line.options['rke2-version']
  const versions = new Set([
    ...machines.map(({ version }) => version),
    ...(channel ? [versionOf(channel)] : []),
  ])
  if (versions.size > 1) yield ['after upgrade the nodes don’t have one version', [...versions].join(', ')]
  const given = turn.requests[turn.line.cluster ?? '']?.nextConfig
  const configs = new Set([...machines.map(({ config }) => configOf(config)), ...(given ? [given] : [])])
  if (configs.size > 1) yield ['after upgrade the nodes don’t have one rke2-config', [...configs].join(', ')]
}

/** Only `up` and `scale` with a size remove machines. Otherwise those that are too many stay. */
function* sized(turn: Turn): Iterable<Violation> {
  const { line, operation, requests } = turn
  const staying = sizeOf(own(turn, turn.before).filter(({ tags }) => !tags['rke2-action:leaving']))
  for (const [role, size] of Object.entries(sizeOf(own(turn, turn.after)))) {
    const allowed = requests[line.cluster ?? '']?.settings[role]
    const least = role in settingsIn(line) ? {} : countsIn(staying[role] ?? '0')
    const fits = (wanted: Record<string, number>, shown = countsIn(size)) =>
      Object.keys({ ...wanted, ...shown, ...least }).every(
        (group) => (shown[group] ?? 0) === Math.max(wanted[group] ?? 0, least[group] ?? 0),
      )
    if (allowed && !allowed.some((one) => fits(countsIn(one))))
      yield [`after ${operation} the cluster has other ${role}`, `${size}, not ${allowed.join(' or ')}`]
  }
}

function* withImages(turn: Turn): Iterable<Violation> {
  const allowed = turn.requests[turn.line.cluster ?? '']?.images
  const lacking = own(turn, turn.after).filter(({ image = '' }) => allowed && !allowed.includes(image))
  if (lacking.length) yield [`after ${turn.operation} a node lacks the loaded image`, namesOf(lacking)]
}

/** Every setting that the command didn't give is as before, and the nodes have those that it gave. */
export const settingsKept: Invariant = function* (turn) {
  const { operation, before, after, line } = turn
  yield* newNodes(turn)
  yield* oldNodes(turn)
  yield* versionsKept(turn)
  const hasBalancer = ({ resources }) =>
    resources.some((one) => one.cluster === line.cluster && one.kind === 'load-balancer')
  if (!hasBalancer(before) && hasBalancer(after)) yield* compare(turn, 'the cluster', { balancer: 'nlb' })
  const machines = own(turn, after)
  if (!hasSucceeded(turn) || !machines.length) return
  if (operation === 'upgrade') yield* upgraded(turn)
  if (['up', 'scale'].includes(operation)) yield* sized(turn)
  if (['up', 'scale', 'load'].includes(operation)) yield* withImages(turn)
  if (!['up', 'scale', 'backup', 'recover'].includes(operation)) return
  const hadBackups = own(turn, before).some(({ backup }) => backup?.bucket)
  for (const server of machines.filter(({ role, isReady }) => role === 'server' && isReady))
    yield* compare(turn, 'a server', { ...(hadBackups && { 'backup-to': 'none' }), ...backupsOn(server) })
}
