import { requestOf } from '../../operations/command-request.ts'
import { observe } from '../../simulator/observe.ts'
import type { Interrupt, Play, Result } from '../../simulator/play.ts'
import { configOf, sizeOf } from '../invariants/requests.ts'
import type { Violation } from '../invariants/turn.ts'
import { CRASH } from '../invariants/work-done.ts'
import { CHECKS } from './clusters.ts'

// What deletes without a command that names it, and so acts only after the commands that the other checks look at.

const UP = `up shop --timeout 3m ${CHECKS}`
const MINUTE = 60_000
/** More than a default of ours. */
const LONG = 400 * 24 * 60 * MINUTE

const idsOf = (user: Play) => user.machines('shop').map(({ instanceId }) => instanceId)
const missingOf = (before: readonly string[], after: readonly string[]) =>
  before.filter((one) => !after.includes(one)).join(', ')

async function listed({ run }: Play) {
  const { outputs, text } = await run('list --json')
  const { expiresAt } = JSON.parse(outputs['clusters'] ?? '[]').find(({ name }) => name === 'shop') ?? {}
  return { end: Date.parse(expiresAt), warns: /shop: .*timers/.test(text), text }
}

/** The cluster lasts until the time that `list` gives, and a sweep ends it then or says why not. A warning's advice is followed first. */
async function* endOfCluster(user: Play): AsyncIterable<Violation> {
  const { run, wait, time: clock } = user
  // Nobody can ask a machine that is off.
  const isOff = user.machines('shop').some(({ state }) => state !== 'running')
  if (((await listed(user)).warns || isOff) && (await run(UP)).exitCode) return
  const { end, warns } = await listed(user)
  if (warns) return yield ['list warns about timers after the up that it recommends', '']
  const before = idsOf(user)
  const left = end - clock.now()
  if (!(left > 2 * MINUTE)) return
  await wait(Math.min(left - MINUTE, LONG))
  await run('sweep --timeout 3m')
  const lost = missingOf(before, idsOf(user))
  if (lost) return yield ['a machine is deleted before the time that list gave', lost]
  if (left > LONG) return
  await wait(2 * MINUTE)
  const { exitCode, text } = await run('sweep --timeout 3m')
  const remains = observe(user.account).resources.some(({ cluster, saved }) => cluster === 'shop' && !saved)
  if (remains && !exitCode && !text.includes('shop stays'))
    yield ['a cluster outlasts the time that list gave, without a word', '']
}

/** More than the default of `backup-keep`. */
const MANY = 16

/** The servers' schedule deletes no backup that the stored `backup-keep` keeps, unless `list` warns of that. */
async function* pruning(user: Play): AsyncIterable<Violation> {
  const { account, world, machines } = user
  const name = '/rke2-action/settings.shop/1'
  const hasSchedule = machines('shop').some(({ backup }) => backup?.everySeconds)
  if (
    !hasSchedule ||
    !world.parameters.has(name) ||
    (await listed(user)).text.includes('shop: backup-keep is')
  )
    return
  const keep = Number(/"backup-keep":(\d+)/.exec(account.readParameter(name))?.[1])
  const before = observe(account).backups
  await user.backUpOnSchedule(MANY)
  const after = observe(account).backups
  const lost = missingOf(before, after)
  if (lost && after.length < keep) yield ['the schedule has deleted backups that backup-keep keeps', lost]
}

/** Saves and baked images last until the time that a sweep gives, and no longer. */
async function* endOfImages({ run, wait, time: clock, world }: Play): AsyncIterable<Violation> {
  if (!world.images.size) return
  const sweep = async () => {
    const images = JSON.parse((await run('sweep --timeout 3m --json')).outputs['images'] ?? '[]')
    return images.filter(({ decision }) => decision === 'keep')
  }
  const promised = (await sweep())
    .map(({ id, why }) => ({ id, end: Date.parse(/^expires-at (.*)/.exec(why)?.[1] ?? '') }))
    .filter(({ end }) => end)
  for (const { id, end } of promised.toSorted((one, other) => one.end - other.end)) {
    if (end - clock.now() < 2 * MINUTE) continue
    await wait(end - clock.now() - MINUTE)
    if (!(await sweep()).some((one) => one.id === id))
      yield ['an image is deleted before the time that a sweep gave', id]
    await wait(2 * MINUTE)
    if ((await sweep()).some((one) => one.id === id))
      yield ['an image outlasts the time that a sweep gave', id]
  }
}

/** Time passes until all that deletes by itself has acted. */
async function* time(user: Play): AsyncIterable<Violation> {
  for (const check of [pruning, endOfCluster, endOfImages]) yield* check(user)
}

const BACKUPS = '--backup-to s3://acme --backup-every 6h'

/** A cluster is deleted and restored as the manual says. Its newest backup opens, and none is pruned that `backup-keep` keeps. */
async function* restore(user: Play, nth = 0): AsyncIterable<Violation> {
  const { run, account, backUpOnSchedule } = user
  const hasSchedule = user.machines('shop').some(({ backup }) => backup?.keep === 100 && backup.everySeconds)
  if (!hasSchedule && (await run(`backup shop ${BACKUPS} --backup-keep 100`)).exitCode) return
  await backUpOnSchedule(MANY)
  if ((await run(UP)).exitCode || (await run('down shop --protect=false --timeout 3m')).exitCode) return
  const { backups } = observe(account)
  // An older one may have had another number.
  const source = nth ? backups.filter((key) => key.startsWith('shop/')).at(nth % 2) : 'shop'
  const { exitCode, text } = await run(
    `up shop --restore-from s3://acme/${source} --isolate=false --ttl 30d ${BACKUPS} ${CHECKS}`,
  )
  if (exitCode && !nth)
    return yield ['the newest backup can’t be restored after an up that has passed', text.slice(-600)]
  await backUpOnSchedule(3)
  const lost = missingOf(backups, observe(account).backups)
  if (lost) yield ['a restored cluster has deleted backups that backup-keep keeps', lost]
}

/** What a restore has to bring back. */
function describeCluster(user: Play): string {
  const machines = user.machines('shop')
  const servers = machines.filter(({ role }) => role === 'server')
  const settings = servers.map(({ config, backup }) => [
    configOf(config),
    backup?.bucket,
    backup?.everySeconds,
  ])
  return JSON.stringify({ settings, size: sizeOf(machines) })
}

/** A cluster takes a scheduled backup, is deleted or loses its servers, and is restored without any setting. It is as before. */
async function* replace(user: Play, nth = 0): AsyncIterable<Violation> {
  const servers = user.machines('shop').filter(({ role }) => role === 'server')
  const { outputs } = await user.run(`verify shop ${CHECKS} --json`)
  const isSettled = outputs['verdict'] === 'pass' && !outputs['caveats']?.includes('pending')
  if (!isSettled || !servers.every(({ backup }) => backup?.everySeconds)) return
  const before = describeCluster(user)
  await user.backUpOnSchedule(1)
  const newest = observe(user.account).backups.findLast((key) => key.startsWith('shop/'))
  if (nth) await user.lose(...servers.map(({ name }) => name))
  else if ((await user.run('down shop --protect=false --timeout 3m')).exitCode) return
  const { exitCode, text } = await user.run(
    `${UP} --restore-from s3://acme/${newest} --isolate=false --ttl 30d`,
  )
  if (exitCode) return yield ['a changed cluster can’t be restored', text.slice(-600)]
  const after = describeCluster(user)
  if (after !== before) yield ['a restore has undone a change', `${after}, not ${before}`]
}

/** A second job of the run asks for the cluster between the steps of the first. A third one follows both. */
async function* jobs(user: Play): AsyncIterable<Violation> {
  const job = `uses cluster shop --timeout 3m ${CHECKS}`
  const violations: Violation[] = []
  const second = async () => {
    const before = idsOf(user)
    const { exitCode } = await user.run(`${job} --teardown always`)
    if (!exitCode || missingOf(before, idsOf(user)))
      violations.push(['two jobs of one run have shared a cluster', ''])
  }
  await user.inOneRun(async () => {
    const first = await user.run(job, { at: 'next step', signal: second })
    if (!first.exitCode && !violations.length && (await user.run(job)).exitCode)
      violations.push(['a job can’t take over from one that has ended', ''])
  })
  yield* violations
}

/** Each needs three parameters, and the cuts fall inside it. */
const SCRIPTS = ['a', 'b'].map((letter) => `echo ${letter.repeat(9000)}`)

/** Kills a run when it has changed the stored settings so many times. Their copy doesn't count: a killed run may have written it already. */
function atWrite({ world }: Play, nth: number): Interrupt {
  const read = () =>
    [...world.parameters]
      .filter(([name]) => name.includes('/settings.shop/') && !name.includes('/newer/'))
      .map(([, { value }]) => value)
      .join()
  let [last, count] = [read(), 0]
  const test = () => {
    const now = read()
    if (now !== last) count++
    last = now
    return count === nth
  }
  return { signal: 'SIGKILL', at: Object.assign(/./, { test }) }
}

/** A run is killed between two writes of the settings: the nth, or each in turn. The next run has the old settings or the new ones. */
async function* kill(user: Play, nth = 0): AsyncIterable<Violation> {
  const setUp = (script: string, interrupt?: Interrupt) =>
    user.run(`${UP} --node-setup '${script}'`, interrupt)
  for (let write = nth || 1; ; write++) {
    if ((await setUp(SCRIPTS[0])).exitCode) return
    const { interruptedAt } = await setUp(SCRIPTS[1], atWrite(user, write))
    const [list, next] = [await user.run('list'), await user.run(UP)]
    if (list.exitCode || next.exitCode) return yield ['a killed run has left settings that can’t be read', '']
    const sent = next.scripts.find(({ name }) => name === 'node-setup')
    if (!SCRIPTS.includes(sent && requestOf(sent.settings).script.trim()))
      return yield ['a killed run has left settings that nobody gave', `write ${write}`]
    if (nth || !interruptedAt) return
  }
}

export const LATER = { time, restore, replace, jobs, kill }

/** Runs one of these on the cluster `shop`. @param nth chooses a variant */
export async function checkLater(user: Play, name: string, nth = 0) {
  const results: (Result & { line: string })[] = []
  const run: Play['run'] = async (line, ...rest) => {
    const result = await user.run(line, ...rest)
    results.push({ ...result, line })
    return result
  }
  const violations: Violation[] = []
  for await (const violation of LATER[name]({ ...user, run }, nth)) violations.push(violation)
  if (results.some(({ text }) => CRASH.test(text))) violations.push([`a command of ${name} has crashed`, ''])
  return { violations, results }
}
