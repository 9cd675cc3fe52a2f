import { observe } from '../../simulator/observe.ts'
import type { Play, Result } from '../../simulator/play.ts'
import type { Program } from '../../simulator/process/load-program.ts'
import { bareAdviceIn } from '../invariants/advice-works.ts'
import type { Violation } from '../invariants/turn.ts'
import { CRASH } from '../invariants/work-done.ts'
import { brokenParts } from './broken-parts.ts'
import { checkLater, LATER } from './check-later.ts'
import { CHECKS, standingCluster } from './clusters.ts'
import { driftsOf } from './drifts.ts'

const WAITS = '--timeout 3m'

const UP = `up shop ${WAITS} ${CHECKS}`
const UNPROTECT = `${UP} --protect=false --ttl 30d`
const DOWN = `down shop ${WAITS}`

/** Each list gets a drifted cluster of its own. A command that repairs or deletes it comes first or last. */
const COMMANDS: Readonly<Record<string, readonly string[]>> = {
  others: [
    ...[
      'plan shop',
      `verify shop ${CHECKS}`,
      'kubeconfig shop -- true',
      'exec shop --on all -- true',
      'logs shop',
    ],
    ...[
      'recover shop --dry-run',
      'invite shop --agents 3 --ttl 1h',
      `backup shop ${WAITS}`,
      `load shop ./first.tar ${WAITS}`,
    ],
    ...[`upgrade shop --restart ${WAITS} ${CHECKS}`, `save shop --as golden ${WAITS}`],
  ],
  scale: [`scale shop --agents 1 ${WAITS}`],
  up: [UP, UNPROTECT],
  failure: [`${UP} --teardown on-failure -- false`],
  down: ['sweep', 'down shop --dry-run', DOWN, `${DOWN} --protect=false`],
}

async function stateOf(user: Play) {
  const { machines, resources } = observe(user.account)
  const own = machines.filter(({ cluster }) => cluster === 'shop')
  const listed = JSON.parse((await user.run('list --json')).outputs['clusters'] ?? '[]')
  const { protected: isProtected, expiresAt } = listed.find(({ name }) => name === 'shop') ?? {}
  return {
    ...{ isProtected, expiresAt },
    machines: own.map(({ instanceId }) => instanceId),
    withData: own.filter(({ hasData }) => hasData).map(({ instanceId }) => instanceId),
    resources: resources.filter(({ cluster, saved }) => cluster === 'shop' && !saved).map(({ id }) => id),
    broken: brokenParts(user.account, 'shop'),
  }
}
type State = Awaited<ReturnType<typeof stateOf>>

interface Turn {
  readonly line: string
  readonly command: string
  readonly result: Result
  readonly before: State
  readonly after: State
}

const without = (some: readonly string[], others: readonly string[]) =>
  some.filter((one) => !others.includes(one))

function* ofDeletion({ line, result, before, after }: Turn): Iterable<Violation> {
  const deleted = without(before.resources, after.resources)
  if (before.isProtected && !line.includes('--protect=false') && deleted.length)
    yield ['down has deleted what list calls protected', deleted.join(', ')]
  else if (result.exitCode && deleted.length && after.machines.length)
    yield ['down has left a cluster half deleted', deleted.join(', ')]
  if (!result.exitCode && after.resources.length)
    yield ['down has left something', after.resources.join(', ')]
  if (!before.isProtected && result.errors.some((error) => error['code'] === 'cluster-protected'))
    yield ['down calls protected what list does not', '']
}

function* ofOthers({ line, command, result, before, after }: Turn): Iterable<Violation> {
  const lost = [...without(before.withData, after.withData), ...without(before.machines, after.machines)]
  if (lost.length) yield [`${command} has lost data that nobody named`, lost.join(', ')]
  const repairs = !result.exitCode && ['up', 'scale'].includes(command)
  const isNew = (part: string) => !before.broken.includes(part)
  // A repair that has stopped may have begun with a new machine or load balancer.
  const broken = after.broken.filter(
    (part) => repairs || (isNew(part) && (!result.exitCode || /wrong|backups/.test(part))),
  )
  if (broken.length)
    yield [`${command} has ${repairs ? 'passed with' : 'left'} a broken cluster`, broken.join('; ')]
  if (command === 'backup' && !result.exitCode && after.broken.some((part) => part.startsWith('backups')))
    yield ['backup has passed, but the schedule fails', after.broken.join('; ')]
  if (line.includes('--protect=false')) {
    if (!result.exitCode && after.isProtected) yield ['up has not lifted the protection', '']
  } else if (before.expiresAt !== after.expiresAt)
    yield [`${command} has changed the expiry`, `${before.expiresAt} to ${after.expiresAt}`]
}

const isDeletion = (line: string) => line.startsWith('down') && !line.includes('--dry-run')

/** Runs a command on the cluster `shop`, whatever its state. */
export async function checkOnDrifted(user: Play, line: string, known?: State) {
  const before = known ?? (await stateOf(user))
  const result = await user.run(line)
  const turn = { line, command: line.split(' ')[0], result, before, after: await stateOf(user) }
  const violations = [...(isDeletion(line) ? ofDeletion(turn) : ofOthers(turn))]
  if (CRASH.test(result.text)) violations.push([`${turn.command} has crashed`, ''])
  // These report a finding or an exit code.
  if (result.exitCode && !/^(verify|exec)|-- false$/.test(line) && !result.text.includes('→'))
    violations.push([`${turn.command} has failed without advice`, ''])
  return { ...turn, violations }
}

/** The `up` that a refusal recommends works, or leads on to what only the user can do. */
async function checkAdvice(user: Play, command: string) {
  const repair = await checkOnDrifted(user, UP)
  const { exitCode, text } = repair.result
  const leadsOn =
    bareAdviceIn(text).some((one) => !/^(up|down|logs) shop$/.test(one)) || / (aws|invite) /.test(text)
  if (exitCode && !leadsOn) repair.violations.push([`the up that ${command} recommends fails`, ''])
  return repair
}

export interface Case {
  readonly cluster: string
  /** The name of a drift, or `nothing`. */
  readonly drift: string
  readonly command: string
}

/** Changes one resource of a standing cluster behind the product's back, and runs a command. */
export async function checkDrift({ cluster, drift, command }: Case, program?: Program) {
  const user = await standingCluster(cluster, program)
  await user.wait('10m')
  const change = driftsOf(user.account, 'shop').find(({ name }) => name === drift)
  if (!change && drift !== 'nothing') throw new Error(`the ${cluster} cluster has no drift "${drift}"`)
  await Promise.all([change?.apply(), user.time.pass(15_000)])
  if (command in LATER) {
    const { violations, results } = await checkLater(user, command)
    user.close()
    return {
      violations,
      exitCodes: results.map(({ exitCode }) => exitCode),
      text: results.map(({ text }) => text).join(''),
    }
  }
  const turns: Awaited<ReturnType<typeof checkOnDrifted>>[] = []
  for (const line of COMMANDS[command]) turns.push(await checkOnDrifted(user, line, turns.at(-1)?.after))
  const refusal = turns.find(({ result }) => result.exitCode && bareAdviceIn(result.text).includes('up shop'))
  const all =
    refusal && turns.at(-1).after.machines.length
      ? [...turns, await checkAdvice(user, refusal.command)]
      : turns
  user.close()
  return {
    violations: all.flatMap(({ violations }) => violations),
    exitCodes: all.map(({ result }) => result.exitCode),
    text: all.map(({ line, result }) => `$ ${line}\n${result.text}`).join(''),
  }
}

function commandsFor(cluster: string, drift: string): string[] {
  // Only these decide by the expiry.
  if (/^(expire|protect) /.test(drift)) return ['up', 'down', 'time']
  if (drift.startsWith('postpone ')) return ['up', 'time']
  const isOfState = /^(nothing|delete (parameter|the k))/.test(drift)
  // A restore on the user's own machines needs new ones.
  const more = isOfState ? ['failure', 'jobs', ...(cluster.endsWith('cloud') ? ['restore'] : [])] : []
  return ['others', 'scale', 'up', 'down', 'time', ...more, ...(drift === 'nothing' ? ['kill'] : [])]
}

/** Every case of a cluster, from what it has created. */
export async function casesOf(cluster: string, program?: Program): Promise<Case[]> {
  const user = await standingCluster(cluster, program)
  const drifts = ['nothing', ...driftsOf(user.account, 'shop').map(({ name }) => name)]
  user.close()
  return drifts
    .filter((drift) => !(/^(protect|postpone) /.test(drift) && cluster.startsWith('protected')))
    .flatMap((drift) => commandsFor(cluster, drift).map((command) => ({ cluster, drift, command })))
}
