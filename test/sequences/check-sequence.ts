import { HASHED_SETTINGS, RECORDED } from '../migrations/recordings.ts'
import { lineOf, parseLine } from '../simulator/command-line.ts'
import { observe, type Seen } from '../simulator/observe.ts'
import { isChange, type Play, play, type Result } from '../simulator/play.ts'
import type { Program } from '../simulator/process/load-program.ts'
import { CONFIG_FILE, writeConfig } from '../simulator/user-files.ts'
import { checkOnDrifted } from './drift/check-drift.ts'
import { checkLater } from './drift/check-later.ts'
import { checkTogether } from './drift/check-together.ts'
import { driftsOf } from './drift/drifts.ts'
import { adviceIn, adviceOfRefusal, adviceWorks } from './invariants/advice-works.ts'
import { allListed } from './invariants/all-listed.ts'
import { asPlanned, dryRunOf } from './invariants/as-planned.ts'
import { endKept } from './invariants/end-kept.ts'
import { hostsKept } from './invariants/hosts-kept.ts'
import { lastLines } from './invariants/last-lines.ts'
import { watchErasures } from './invariants/nothing-erased.ts'
import { addCreated, nothingLeft } from './invariants/nothing-left.ts'
import { nothingLost } from './invariants/nothing-lost.ts'
import { type Requests, withCommand, withDefaults } from './invariants/requests.ts'
import { settingsKept } from './invariants/settings-kept.ts'
import { terminalWords } from './invariants/terminal-words.ts'
import {
  deletedIn,
  hasSucceeded,
  isDryRun,
  operationOf,
  own,
  type Turn,
  type Violation,
} from './invariants/turn.ts'
import { workDone } from './invariants/work-done.ts'
import { addNeighbour } from './neighbour.ts'
import { type Command, LAST_ADVICE, type Sequence, type Step, type Together } from './sequence.ts'

export interface Outcome {
  /** What the user has done, a line for each step. */
  readonly transcript: string[]
  /** Those of the first step that has any. The sequence ends there. */
  readonly violations: Violation[]
  /** What has ended with 0, and its scripts: `scale`, `uses scale`, `up --from`, `drain-node`. Also signals, and the recording. Only what every run repeats. */
  readonly covered: Set<string>
  /** What the last command has printed. */
  text: string
}

interface Session extends Outcome {
  readonly play: Play
  requests: Requests
  /** The violations of `watchErasures` since the last step. */
  readonly erased: Violation[]
  listed: string
  /** What every command has printed. */
  readonly printed: string[]
  config: Command['config']
  /** Whether the last step was an `up` that has left the cluster `shop` working. */
  isFresh: boolean
  /** Whether the last command has ended with 0. */
  hasSucceeded?: boolean
}

const INVARIANTS = [
  nothingLost,
  asPlanned,
  settingsKept,
  endKept,
  workDone,
  adviceWorks,
  terminalWords,
  hostsKept,
  lastLines,
]

const WITH_DRY_RUN = ['scale', 'upgrade', 'recover', 'sweep', 'down']

const idsOf = ({ resources }: Seen) => resources.map(({ id }) => id).join()

function* unchanged(result: Result, before: Seen, after: Seen): Iterable<Violation> {
  // It may delete leases that are over.
  const calls = result.calls.filter((call) => isChange(call) && call !== 'DeleteParameters')
  const parameters = deletedIn({ before, after }).filter(({ kind }) => kind === 'parameter')
  const changes = [...calls, ...parameters.map(({ id }) => id)]
  if (changes.length) yield ['a dry run has changed something', changes.join(', ')]
}

function noteOf({ exitCode, interruptedAt }: Result, { interrupt, faults }: Command): string {
  const how = interrupt?.signal === 'SIGINT' ? 'Ctrl-C' : 'kill -9'
  const interrupted = interruptedAt && `${how} at ${interruptedAt}, change ${interrupt?.at}`
  return [faults && `faults of seed ${faults}`, interrupted, exitCode !== null && `exit ${exitCode}`]
    .filter(Boolean)
    .join('; ')
}

async function waitForEnd({ play: { machines, time }, transcript }: Session, { line, secondsLeft }: Command) {
  const end = Math.min(...machines(parseLine(line).cluster ?? '-').map(({ endsAt }) => endsAt))
  const left = end - time.now() - (secondsLeft ?? Number.POSITIVE_INFINITY) * 1000
  if (!(left > 0 && end < Date.parse('9999-01-01'))) return
  await time.jump(left)
  transcript.push(`# wait until ${secondsLeft} s before the end`)
}

async function takeTurn(session: Session, command: Command, isRecommended: boolean): Promise<Turn> {
  const { run, account, directory, world } = session.play
  if (command.config) {
    session.config = command.config
    session.transcript.push(`echo '${JSON.stringify(command.config)}' >${CONFIG_FILE}`)
    writeConfig(directory, command.config)
  }
  const typed = parseLine(command.line)
  const line = { ...typed, options: { ...(typed.options['config'] && session.config), ...typed.options } }
  const operation = operationOf(line)
  const dryLine = dryRunOf(typed, WITH_DRY_RUN)
  const first = observe(account)
  const dryRun = dryLine && (await run(lineOf(dryLine)))
  if (dryRun) session.violations.push(...unchanged(dryRun, first, observe(account)))
  await waitForEnd(session, command)
  const before = observe(account)
  if (command.faults) world.faults.injectRandom(command.faults)
  const result = await run(command.line, command.interrupt)
  world.faults.clear()
  const note = `${noteOf(result, command)}${isRecommended ? '; as recommended' : ''}`
  session.transcript.push(`${line.isAction ? '' : 'rke2-action '}${command.line}  # ${note}`)
  const earlier = session.requests
  const requests = withCommand(earlier, { line, operation, before, exitCode: result.exitCode })
  const seen = { before, after: observe(account), expired: account.power.expired }
  // The dry run has seen other machines if one has expired since.
  const isStale = [...seen.expired.values()].some(
    (at) => at >= (dryRun?.startedAt ?? 0) && at <= result.endedAt,
  )
  return {
    line,
    operation,
    result,
    dryRun: isStale ? undefined : dryRun,
    earlier,
    requests,
    isRecommended,
    hasFaults: Boolean(command.faults),
    ...seen,
  }
}

function coveredBy({ line: { isAction, command, options }, operation, result, hasFaults }: Turn): string[] {
  const modes = ['restore-from', 'from', 'teardown', 'confirm', 'config', 'cluster-owner'].filter(
    (name) => name in options,
  )
  return [
    isAction ? `uses ${command}` : command,
    ...modes.map((mode) => `${operation} --${mode}`),
    ...(operation === 'save' ? [`save --then ${options['then'] ?? 'start'}`] : []),
    ...(hasFaults ? ['faults'] : []),
    ...result.scripts.map(({ name }) => name),
  ]
}

/** The codes of refusals that the sequences must meet. */
const REFUSALS = ['cluster-owned', 'ttl-required', 'confirmation-required']

async function checkCommand(session: Session, command: Command, isRecommended = false): Promise<Turn> {
  const turn = await takeTurn(session, command, isRecommended)
  const { line, operation, result, after } = turn
  session.text = result.text
  session.violations.push(...INVARIANTS.flatMap((invariant) => [...invariant(turn)]))
  if (isDryRun(turn)) session.violations.push(...unchanged(result, turn.before, after))
  session.requests = turn.requests
  if (result.interruptedAt && command.interrupt) session.covered.add(command.interrupt.signal)
  session.hasSucceeded = hasSucceeded(turn)
  session.isFresh = hasSucceeded(turn) && operation === 'up' && own(turn, after)[0]?.cluster === 'shop'
  for (const code of REFUSALS)
    if (result.errors.some((error) => error.code === code)) session.covered.add(code)
  if (!hasSucceeded(turn)) return turn
  for (const name of coveredBy(turn)) session.covered.add(name)
  const works = ['up', 'scale', 'upgrade', 'recover', 'install-cilium'].includes(operation)
  if (works && own(turn, after).every(({ isReady }) => isReady))
    session.requests = withDefaults(session.requests, line.cluster ?? '', after)
  return turn
}

/** Runs a command. If it is refused, the user follows the advice, and must not meet the same refusal again. */
async function checkWithAdvice(session: Session, command: Command): Promise<void> {
  const turn = await checkCommand(session, command)
  const line = session.violations.length || turn.hasFaults ? undefined : adviceOfRefusal(turn)
  if (!line) return
  const [{ code }] = turn.result.errors
  const { result } = await checkCommand(session, { line })
  session.covered.add('advice of a refusal')
  if (result.errors.some((error) => error.code === code))
    session.violations.push([`the advice of ${code} leads to the same refusal`, line])
}

async function checkList(session: Session): Promise<void> {
  const { account, run } = session.play
  const seen = observe(account)
  if (idsOf(seen) === session.listed) return
  session.listed = idsOf(seen)
  const list = await run('list --json')
  if (idsOf(observe(account)) === session.listed) session.violations.push(...allListed(seen, list))
}

async function checkShutdown(
  { play: user, requests, violations, covered }: Session,
  names: readonly string[],
) {
  const isProtected = requests['shop']?.worked && requests['shop'].protect.every(Boolean)
  const before = user.machines('shop')
  await user.shutDown(...names)
  if (isProtected && user.machines('shop').length < before.length)
    violations.push(['a shutdown has deleted a protected machine', names.join(', ')])
  if (user.machines('shop').some(({ state }) => state !== 'running')) covered.add('powered off')
}

async function checkAdvice(session: Session, nth: number): Promise<void> {
  // Nearly every message ends with `down`, after which there is little left to try.
  const some = adviceIn(session.text).filter((one) => nth === LAST_ADVICE || !one.startsWith('down '))
  const line = some[nth % some.length]
  if (line) await checkCommand(session, { line }, true)
}

/** On a cluster that `up` has just left working. */
async function checkInterference(session: Session, step: Extract<Step, { drift: number } | Together>) {
  const { play: user, transcript, covered } = session
  if (!session.isFresh) return
  // Until IAM is certain to show the roles.
  await user.wait('6m')
  if ('together' in step) {
    transcript.push(`# at change ${step.at} of ${step.together.join(': ')}`)
    const { hasMet, ...outcome } = await checkTogether(user, step)
    if (hasMet) covered.add('together')
    return Object.assign(session, outcome)
  }
  const drifts = driftsOf(user.account, 'shop')
  const { name, apply } = drifts[step.drift % drifts.length]
  await Promise.all([apply(), user.time.pass(15_000)])
  const { violations, result } = await checkOnDrifted(user, step.next)
  transcript.push(`# ${name}`, `rke2-action ${step.next}  # exit ${result.exitCode}`)
  covered.add('drift')
  return Object.assign(session, { violations, text: result.text })
}

/** Time may pass on any cluster. The others need one that has worked until the last step. */
async function checkEnding(
  session: Session,
  { later, nth }: Extract<Step, { later: string }>,
): Promise<void> {
  const { play: user, isFresh, transcript, covered } = session
  const isOwn = user.machines('shop').some(({ instanceId }) => instanceId.startsWith('mi-'))
  const mayFollow = later === 'time' || (later === 'replace' ? session.hasSucceeded : isFresh)
  if (!mayFollow || (['restore', 'replace'].includes(later) && isOwn)) return
  const { violations, results } = await checkLater(user, later, nth)
  transcript.push(
    `# ${later} ${nth}`,
    ...results.map(({ line, exitCode }) => `${line.slice(0, 150)}  # exit ${exitCode}`),
  )
  covered.add(later)
  Object.assign(session, { violations, text: results.at(-1)?.text ?? '' })
}

async function checkStep(session: Session, step: Step): Promise<void> {
  const { play: user, transcript } = session
  if ('line' in step) return checkWithAdvice(session, step)
  if ('follow' in step) return checkAdvice(session, step.follow)
  // Advice is for the state in which it is read.
  session.text = ''
  if ('later' in step) return checkEnding(session, step)
  if ('drift' in step || 'together' in step) return void (await checkInterference(session, step))
  session.isFresh = false
  transcript.push(`# ${JSON.stringify(step).replace(/^.|"|.$/g, '')}`)
  if ('wait' in step) await user.wait(step.wait)
  if ('overQuota' in step) {
    user.world.faults.inject({ name: 'vcpu-quota', count: 999 })
    await user.run(step.overQuota)
    user.world.faults.clear()
  }
  if ('lose' in step) await user.lose(...step.lose)
  if ('shutDown' in step) await checkShutdown(session, step.shutDown)
  if ('turnOn' in step) await user.turnOn()
  if ('join' in step) for (const machine of step.join) await user.joinOwn(machine)
}

const DISTURBANCES = ['faults', 'SIGINT', 'SIGKILL']

/** Which call a fault, a signal or the expiry hits depends on how often the command has polled, so two runs may differ from here on. */
const isDisturbed = (step: Step) => 'line' in step && (step.faults || step.interrupt || step.secondsLeft)

/** Creates the neighbour if this is its moment. @returns its check */
async function arrive(
  { play: user, transcript }: Session,
  { neighbour }: Sequence,
  moments: readonly unknown[],
) {
  if (!neighbour || !moments.includes(neighbour.arrives)) return undefined
  transcript.push(`# another tool creates shop: ${JSON.stringify(neighbour)}`)
  return addNeighbour(user, neighbour)
}

async function checkEnd(session: Session, sequence: Sequence, earlier: Check | undefined): Promise<void> {
  const { play: user, transcript, violations, covered, printed } = session
  let neighbourKept = earlier
  const beforeSweep = async () => {
    neighbourKept ??= await arrive(session, sequence, ['late'])
    transcript.push('# all has expired, and a sweep runs')
  }
  // A colleague may have locked a resource, or removed its tags.
  for await (const violation of nothingLeft(user, { printed, beforeSweep }))
    if (!covered.has('drift')) violations.push(violation)
  violations.push(...session.erased.splice(0), ...(neighbourKept?.() ?? []))
}

type Check = () => Iterable<Violation>

async function checkControllers(session: Session, { controllers }: Sequence): Promise<void> {
  if (!controllers) return
  session.transcript.push(`# our controllers: ${JSON.stringify(controllers)}`)
  for await (const violation of addCreated(session.play, controllers))
    if (!session.covered.has('drift')) session.violations.push(violation)
}

/** @returns what was covered before the first disturbed step, if there is one */
async function checkSteps(session: Session, sequence: Sequence) {
  const { steps, neighbour } = sequence
  let repeatable: string[] | undefined
  let neighbourKept: Check | undefined
  for (const [at, step] of steps.entries()) {
    const isLast = at === steps.length - 1
    neighbourKept ??= await arrive(session, sequence, [
      ['first', 'second'][at],
      ...(isLast ? ['second', 'last'] : []),
    ])
    if (isLast) await checkControllers(session, sequence)
    if (isDisturbed(step)) repeatable ??= [...session.covered, ...DISTURBANCES]
    await checkStep(session, step).catch((error) =>
      session.violations.push(['the account has failed', `${JSON.stringify(step)}: ${error.stack}`]),
    )
    session.violations.push(...session.erased.splice(0), ...(neighbourKept?.() ?? []))
    if (!session.violations.length) await checkList(session)
    if (session.violations.length) return repeatable
  }
  if (neighbour) await checkEnd(session, sequence, neighbourKept)
  return repeatable
}

/** Plays a sequence, and checks the invariants after each step. */
export async function checkSequence(
  { from, ...sequence }: Sequence,
  program?: Program,
  { sendsChanges = true } = {},
): Promise<Outcome> {
  const played = await play({ program, from, sendsChanges, addsTtl: false })
  const erasures = watchErasures(played, () => session.config)
  const printed: string[] = []
  const run: Play['run'] = async (...given) => {
    const result = await erasures.run(...given)
    printed.push(result.text)
    return result
  }
  const user = { ...played, run, wait: erasures.wait }
  const outcome = { transcript: [], violations: [], covered: new Set<string>(), text: '' }
  const session: Session = {
    ...outcome,
    play: user,
    requests: {},
    erased: erasures.violations,
    listed: '',
    printed,
    config: {},
    isFresh: false,
  }
  if (from) {
    const [line, seen] = [parseLine(RECORDED[from] ?? ''), observe(user.account)]
    const before = { ...seen, machines: [], resources: [] }
    erasures.adopt(line)
    session.requests = withDefaults(
      withCommand({}, { line, operation: 'up', before, exitCode: 0 }),
      'shop',
      seen,
    )
    session.transcript.push(
      `rke2-action ${RECORDED[from]}  # by an earlier release: play({ from: '${from}' })`,
    )
    Object.assign(session.requests['shop'] ?? {}, {
      groupsOnlyOnAgents: from === `${HASHED_SETTINGS}-groups`,
    })
    session.covered.add(`from ${from.replace(/-.*/, '')}`)
  }
  const repeatable = await checkSteps(session, sequence)
  user.close()
  const { transcript, violations, text } = session
  const covered = new Set([...session.covered].filter((name) => repeatable?.includes(name) ?? true))
  return { transcript, violations, covered, text }
}
