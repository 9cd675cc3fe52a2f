import {
  hasSucceeded,
  type Invariant,
  launchedIn,
  namesOf,
  own,
  type Turn,
  terminatedIn,
  type Violation,
} from './turn.ts'

/** What is missing after a command; undefined if nothing is. */
type Missing = (turn: Turn) => string | undefined | false

const ready: Missing = (turn) => {
  const machines = own(turn, turn.after)
  // Its end may have come since.
  if (own(turn, turn.before).some(({ instanceId }) => turn.expired.has(instanceId))) return undefined
  const unready = machines.filter(({ isReady }) => !isReady)
  return machines.length
    ? unready.length > 0 && `${namesOf(unready)}: a node is not ready`
    : 'there is no machine'
}

const whole: Missing = (turn) => {
  const machines = own(turn, turn.after)
  const servers = machines.filter(({ role }) => role === 'server')
  const unfinished = machines.filter(
    ({ isCordoned, tags }) => isCordoned || tags['rke2-action:leaving'] || tags['rke2-action:saving'],
  )
  if (unfinished.length) return `${namesOf(unfinished)}: a node is cordoned, leaving or being saved`
  const [first] = servers
  if (first && turn.after.trusted[first.cluster] !== first.ca)
    return 'the stored kubeconfig is not that of this cluster'
  if (first && first.members.length !== servers.length) return 'etcd has other members than servers'
  return ready(turn)
}

const gone: Missing = ({ after, line }) => {
  const left = after.resources.find(({ cluster, saved }) => cluster === line.cluster && !saved)
  return left && `${left.kind} ${left.id}: something is left`
}

const hasData: Missing = (turn) => {
  const { before, after, line, result } = turn
  const [{ ca } = { ca: undefined }] = own(turn, after)
  const [from, restoreFrom] = [line.options['from'], line.options['restore-from']]
  if (!ca) return undefined
  if (restoreFrom && turn.earlier[line.cluster ?? '']?.worked && own(turn, before).some((one) => one.hasData))
    return !/nothing (is|was) restored/i.test(result.text) && 'nothing was restored, and it doesn’t say so'
  const folder = restoreFrom?.replace('s3://acme/', '')
  const newest = before.backups
    .filter((key) => key.startsWith(`${folder}/`))
    .sort()
    .at(-1)
  if (restoreFrom && !own(turn, before).length)
    return !newest?.includes(ca.slice(0, 8)) && 'it lacks the data of the backup'
  if (from)
    return (
      !own(turn, before).length && !Object.values(before.imageCas).includes(ca) && 'it lacks the saved data'
    )
  const former = own(turn, before).find((one) => one.ca)?.ca
  return former && former !== ca && 'its data is that of another cluster'
}

const exists: Missing = ({ before, line }) =>
  !before.resources.some(({ cluster }) => cluster === line.cluster) && 'there is no such cluster'

const saved: Missing = (turn) => {
  const { after, before, line } = turn
  const images = after.resources.filter(
    (one) => one.kind === 'image' && one.saved?.startsWith(`${line.options['as']}/`),
  )
  if (images.length < own(turn, before).length) return 'an image is missing'
  return line.options['then'] === 'delete' ? gone(turn) : ready(turn)
}

const WORK: Readonly<Record<string, Missing>> = {
  up: (turn) => (turn.line.options['teardown'] === 'always' ? gone(turn) : whole(turn) || hasData(turn)),
  scale: whole,
  upgrade: whole,
  recover: (turn) => ('confirm' in turn.line.options ? whole(turn) || hasData(turn) : exists(turn)),
  verify: ready,
  save: saved,
  down: (turn) => !turn.line.options['only-own'] && gone(turn),
  // The action follows a failure, which may have created nothing.
  logs: (turn) => !turn.line.isAction && exists(turn),
  kubeconfig: exists,
  load: exists,
  exec: (turn) => {
    const ran = turn.result.scripts.filter(({ name }) => name === 'exec').map(({ instanceId }) => instanceId)
    const spared = own(turn, turn.after).filter(({ instanceId }) => !ran.includes(instanceId))
    return exists(turn) || (spared.length > 0 && `${namesOf(spared)}: the command has not run on a node`)
  },
  backup: ({ result }) => !result.scripts.some(({ name }) => name === 'take-backup') && 'no backup was taken',
  'bake-image': ({ after }) =>
    !after.resources.some(({ kind, saved: id }) => kind === 'image' && !id) && 'there is no image',
  sweep: ({ line, before, after, result }) => {
    if (line.options['delete-saved']) return false
    const names = [...new Set(after.resources.map(({ cluster, saved: id }) => id ?? cluster))]
    const isOver = (name?: string) =>
      after.resources.every((one) => (one.saved ?? one.cluster) !== name || one.expiresAt < before.now)
    const left = names.filter((name) => name && isOver(name) && !result.text.includes(`${name} stays`))
    return left.length > 0 && `${left.join(', ')}: what has expired is left without a word`
  },
}

export const CRASH =
  /\b(?:TypeError|ReferenceError|RangeError|ZodError|uncaught|undefined|NaN|Invalid Date)\b.*|\[object Object\]/

/** Nothing fails on fake machines, so what stops a command was there before, and it could have looked. */
function* failedMidway(turn: Turn): Iterable<Violation> {
  const { operation, result, line, expired } = turn
  const isExplained =
    result.interruptedAt ||
    turn.hasFaults ||
    turn.before.machines.some(
      ({ instanceId, state }) => instanceId.startsWith('mi-') && state !== 'running',
    ) ||
    line.program === 'false' ||
    result.exitCode === 3 ||
    result.outputs['verdict'] === 'fail' ||
    [...expired.values()].some((at) => at >= result.startedAt)
  const changed = [...launchedIn(turn), ...(line.options['teardown'] === 'always' ? [] : terminatedIn(turn))]
  if (result.exitCode !== 0 && !isExplained && changed.length)
    yield [`${operation} has failed after it launched or terminated a machine`, namesOf(changed)]
}

function* mistyped(turn: Turn): Iterable<Violation> {
  const { operation, line, before, after, result } = turn
  const isBeside = line.cluster === 'shpo' && before.machines.some(({ cluster }) => cluster === 'shop')
  if (isBeside && !own(turn, before).length && own(turn, after).length && !/\bshop\b/.test(result.text))
    yield [`${operation} has created a cluster for a mistyped name, without a word`, 'shpo']
}

/** Exit code 0 means that the work is done, and no other ending is a crash or comes too late. */
export const workDone: Invariant = function* (turn) {
  const { operation, result } = turn
  const crash = CRASH.exec(result.text)?.[0]
  if (crash) yield [`${operation} has crashed, or printed nonsense`, crash]
  yield* failedMidway(turn)
  yield* mistyped(turn)
  const missing = hasSucceeded(turn) && WORK[operation]?.(turn)
  // What is before a colon differs each time.
  if (missing) yield [`${operation} has ended with 0, but ${missing.replace(/^.*: /, '')}`, missing]
}
