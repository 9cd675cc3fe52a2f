import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { BUCKET } from './account/bucket.ts'
import { copies, copyOf, loadCopy } from './account/copy-account.ts'
import { type Account, type AccountOptions, openAccount, type SentScript } from './account/open-account.ts'
import { loadRecording } from './account/recording.ts'
import { joinSite, type OwnMachine, turnOnOwn } from './account/site.ts'
import { parseLine } from './command-line.ts'
import { operationOf, sendDirectly } from './direct-calls.ts'
import { machinesOf } from './observe.ts'
import { loadProgram, type Program } from './process/load-program.ts'
import { forgetPendingWork } from './process/pending-work.ts'
import { type RunProcess, runJob } from './process/run-job.ts'
import { type Ended, type Signal, type Start, startProcess } from './process/start-process.ts'
import { withFiles } from './user-files.ts'
import { virtualTime } from './virtual-time.ts'
import { withTtl } from './with-ttl.ts'

export interface Interrupt {
  /** A function runs while the command is suspended. */
  readonly signal: Signal | (() => Promise<void>)
  /**
   * The first call that matches, or the nth of those that change something. It has its effect, but the run gets no answer first.
   * `next step` is between a job's actions and its post steps.
   */
  readonly at: number | RegExp | { readonly seconds: number } | 'next step'
}

export interface Result extends Ended {
  /** Of an action, or of a command with `--json`. */
  readonly outputs: Readonly<Record<string, string>>
  /** `RunInstances`, `SendCommand join-agent` … */
  readonly calls: readonly string[]
  readonly scripts: readonly SentScript[]
  /** The call at which it was interrupted. */
  readonly interruptedAt: string | undefined
  /** How many calls it had made when it was suspended. That happens at its next wait, so it may be later. */
  readonly suspendedAfter: number | undefined
  /** Milliseconds since the epoch. */
  readonly startedAt: number
  readonly endedAt: number
}

export type Play = Awaited<ReturnType<typeof play>>

const START = Date.parse('2027-01-04T09:00:00Z')
// Until AWS has finished what it was asked for.
const SETTLE_MS = 1000
const UNITS = { s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 }

export const millisecondsOf = (duration: string): number =>
  Number.parseFloat(duration) * UNITS[duration.slice(-1)]

const ONLY_READS =
  /^(Describe|Get|List|Simulate|SendCommand (node-key|ready|await-|check-|drill-|find-|server-|running-|other-|start-times|addon-checksums|(launch|chart)-settings|inspect-(data|join|volumes)|read-placement|record-workloads|stop-recorder|request-(log|keep)|cilium-(values|rollout)))/

const QUESTION = /^(Describe|Get|List|Simulate|SendCommand)/

export const isChange = (call: string): boolean => !ONLY_READS.test(call)

let last: { close(): void } | undefined
// Its machines would keep a test's process alive. A benchmark has no such hook, and closes each play.
globalThis['afterAll']?.(() => last?.close())

const environmentOf = ({ world }: Account) => ({
  PATH: '/simulated',
  AWS_REGION: world.region,
  AWS_ACCESS_KEY_ID: world.userKey.accessKeyId,
  AWS_SECRET_ACCESS_KEY: world.userKey.secretAccessKey,
  AWS_ENDPOINT_URL: 'http://127.0.0.1:9',
  // Each client would look for these in files.
  ...{ AWS_USE_FIPS_ENDPOINT: 'false', AWS_USE_DUALSTACK_ENDPOINT: 'false', AWS_RETRY_MODE: 'standard' },
  AWS_EC2_METADATA_DISABLED: 'true',
  AWS_SDK_JS_NODE_VERSION_SUPPORT_WARNING_DISABLED: 'true',
})

async function nextStep(interrupt: Interrupt | undefined): Promise<boolean> {
  if (interrupt?.at !== 'next step') return false
  if (typeof interrupt.signal === 'function') await interrupt.signal()
  return interrupt.signal === 'SIGKILL'
}

function outputsOf(text: string): Record<string, string> {
  const result = text.split('\n').findLast((line) => line.startsWith('{"type":"result"'))
  return result ? JSON.parse(result).outputs : {}
}

interface PlayOptions extends Pick<Start, 'terminal' | 'clockSkew'>, Omit<AccountOptions, 'hasTimers'> {
  readonly program?: Program | undefined
  /** The name of a recorded account in test/fixtures/releases. Otherwise the account is empty. */
  readonly from?: string | undefined
  /** Whether a line that needs a `ttl` gets one. Default true. */
  readonly addsTtl?: boolean
  /** Whether calls that change something are signed, serialized and parsed. */
  readonly sendsChanges?: boolean
  /** Whether all calls are, once this returns true. Only those calls pass through the program's middleware. */
  readonly sendsAll?: (operation: string) => boolean
}

/** An account, and a user who types commands, in this process and in virtual time. It ends the play before it. */
export async function play({
  program,
  from,
  terminal,
  clockSkew,
  sendsChanges,
  sendsAll,
  addsTtl = true,
  ...options
}: PlayOptions = {}) {
  last?.close()
  forgetPendingWork()
  const time = virtualTime(START)
  // Nothing fires after a play's end, so its waits need no signal.
  const account = openAccount({ now: time.now, sleep: (milliseconds) => time.sleep(milliseconds) }, options)
  account.world.buckets.set(BUCKET, account.bucket)
  const tick = () => {
    account.power.tick()
    time.after(1000, tick)
  }
  tick()
  const directory = mkdtempSync(join(tmpdir(), 'sequence-'))
  let runId = 1000
  let isOneRun = false
  if (from) await loadRecording(account, time, from)

  /** Runs `up a --servers 1`, or a job with an action: `uses scale a --agents 2`. */
  async function run(line: string, interrupt?: Interrupt): Promise<Result> {
    const { root, start, shared } = program ?? (await loadProgram())
    const typed = withFiles(line, directory)
    const parsed = parseLine(addsTtl ? withTtl(typed, account) : typed)
    // Only the handlers of signals and a wrong clock need modules of their own, which take half as long again.
    const load = interrupt || clockSkew?.() ? start : () => shared(parsed.isAction)
    const calls: string[] = []
    const sentBefore = account.sent.length
    const startedAt = time.now()
    let changes = 0
    let interruptedAt: string | undefined
    let suspendedAfter: number | undefined
    const isDue = (call: string, at: Interrupt['at']) =>
      typeof at === 'number' ? isChange(call) && ++changes === at : Boolean(Object(at).test?.(call))
    const runProcess: RunProcess = (main, variables) => {
      const onCall = (call: string) => {
        calls.push(call)
        if (!interrupt || interruptedAt || !isDue(call, interrupt.at)) return
        interruptedAt = call
        send(interrupt)
      }
      const send = ({ signal }: Interrupt) => {
        if (typeof signal !== 'function') return started.signal(signal)
        started.suspend(() => {
          suspendedAfter = calls.length
          return signal()
        })
      }
      const direct = account.observed(onCall)
      const started = startProcess(async () => main(load()), {
        ...{ time, directory, args: parsed.words, env: { ...environmentOf(account), ...variables } },
        terminal,
        clockSkew,
        serve: (request) => account.serve(request, onCall),
        shortCut: (client, command, options) =>
          sendsAll?.(operationOf(command)) ||
          clockSkew?.() ||
          (sendsChanges && !QUESTION.test(operationOf(command)))
            ? undefined
            : sendDirectly(direct, client, command, options),
      })
      const { seconds } = Object(interrupt?.at)
      if (interrupt && seconds) time.after(seconds * 1000, () => send(interrupt))
      return started.run()
    }
    const ended = parsed.isAction
      ? await runJob(parsed, {
          root,
          directory,
          runId: isOneRun ? runId : ++runId,
          runProcess,
          interruption: () => interruptedAt,
          nextStep: () => nextStep(interrupt),
        })
      : await runProcess((entries) => entries.cli(), {})
    const endedAt = time.now()
    await time.pass(SETTLE_MS)
    if (account.errors.length) throw account.errors[0]
    return {
      outputs: outputsOf(ended.text),
      ...ended,
      calls,
      scripts: account.sent.slice(sentBefore),
      interruptedAt,
      suspendedAfter,
      startedAt,
      endedAt,
    }
  }

  /** The jobs of `work` belong to one run. Otherwise each is a run of its own. */
  function inOneRun<Answer>(work: () => Promise<Answer>): Promise<Answer> {
    runId++
    isOneRun = true
    return work().finally(() => {
      isOneRun = false
    })
  }

  /** Lets the servers take scheduled backups, a minute apart, and prune as their own settings say. They take turns. */
  async function backUpOnSchedule(times: number): Promise<void> {
    for (let turn = 0; turn < times; turn++) {
      await time.jump(60_000)
      const servers = machinesOf(account).filter(({ backup, isReady }) => backup?.everySeconds && isReady)
      const { instanceId } = servers[turn % servers.length] ?? {}
      if (instanceId) account.runScript({ instanceId, comment: 'rke2-action take-backup', commands: [] })
    }
  }

  /** Lets time pass: `90s`, `30d`. */
  async function wait(duration: string | number): Promise<void> {
    await time.jump(typeof duration === 'number' ? duration : millisecondsOf(duration))
    await time.pass(SETTLE_MS)
  }

  const named = (names: readonly string[]) => machinesOf(account).filter(({ name }) => names.includes(name))

  /** `shutdown -h now` on machines, by their names. */
  async function shutDown(...names: string[]): Promise<void> {
    for (const { instanceId } of named(names)) account.power.shutDown(instanceId)
    await time.pass(SETTLE_MS)
  }

  /** Terminates machines behind the back of the product, whatever protects them. An own machine only falls silent. */
  function lose(...names: string[]): Promise<void> {
    for (const { instanceId } of named(names))
      Object.assign(account.world.instances.get(instanceId) ?? {}, { shutdownBehavior: 'terminate' })
    return shutDown(...names)
  }

  /** Starts those of the user's own machines that are off. */
  async function turnOn(): Promise<void> {
    const off = Object.values(account.fleet.machines).filter(({ hostname, isOn }) => hostname && !isOn)
    await Promise.all([...off.map((machine) => turnOnOwn(account, machine)), time.pass(SETTLE_MS)])
  }

  /** Runs the script of `invite` on one of the user's own machines. */
  async function joinOwn(own: OwnMachine): Promise<boolean> {
    const [machine] = await Promise.all([joinSite(account, own), time.pass(SETTLE_MS)])
    return Boolean(machine)
  }

  function close(): void {
    account.close()
    rmSync(directory, { recursive: true, force: true })
  }
  last = { close }

  return {
    ...{ run, wait, lose, shutDown, turnOn, joinOwn, close, account, time, directory, world: account.world },
    ...{ inOneRun, backUpOnSchedule },
    machines: (cluster?: string) => machinesOf(account).filter((one) => !cluster || one.cluster === cluster),
  }
}

/**
 * A play in a copy of the account that `setUp` has left, without the user's files. `setUp` runs once for each `name`.
 * Its first caller gets a copy too, so that the order of tests changes nothing.
 */
export async function playAfter(
  name: string,
  setUp: (first: Play) => Promise<unknown>,
  program?: Program,
): Promise<Play> {
  const key = `${program?.root} ${name}`
  if (!copies.has(key)) {
    const first = await play({ program })
    await setUp(first)
    copies.set(key, copyOf(first.account))
  }
  const played = await play({ program })
  await loadCopy(played.account, played.time, copies.get(key))
  return played
}
