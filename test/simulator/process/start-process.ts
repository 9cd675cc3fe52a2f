import { EventEmitter } from 'node:events'
import { Readable } from 'node:stream'
import { current, type Running, type Surroundings, suspended } from './current.ts'
import { seededRandom } from './timers.ts'

export interface Ended {
  /** Null after a kill. */
  readonly exitCode: number | null
  /** Standard output and standard error, in the order of writing. */
  readonly text: string
  /** The errors with a code that it has printed. */
  readonly errors: readonly Error[]
}

export interface Start extends Surroundings {
  readonly args: readonly string[]
  readonly env: Record<string, string>
  /** The size of the terminal that gets the output, and what the user types before Ctrl-D. Without it, the output goes to a pipe. */
  readonly terminal?: { readonly columns: number; readonly rows: number; type?(): string } | undefined
}

export type Signal = 'SIGINT' | 'SIGKILL'

/** No command takes that long, not even with each of its timeouts. */
const HANGS_AFTER_MS = 6 * 3_600_000

let lastPid = 1

/** The user types only when the program reads. */
function* keys({ type }) {
  yield type()
}

/** Compares only letters and digits, because a terminal wraps lines and JSON escapes quotes. */
function printedErrors(errors: readonly Error[], text: string): Error[] {
  const letters = (part: string) => part.replace(/\W/g, '')
  const printed = letters(text)
  return errors.filter((error) => 'code' in error && printed.includes(letters(error.message.split('\n')[0])))
}

/** Runs `main` as if it had a process of its own, in virtual time. */
export function startProcess(main: () => Promise<void>, { args, env, terminal, ...around }: Start) {
  const { time } = around
  let text = ''
  let exitCode: number | null = null
  const events = new EventEmitter()
  const end = () => {
    running.hasEnded = true
    time.cancelAllOf(running)
  }
  const write = (part: string, written?: () => void) => {
    if (!running.hasEnded) text += part
    written?.()
    return true
  }
  const stream = () =>
    Object.assign(new EventEmitter(), { write, isTTY: Boolean(terminal), columns: 100_000, ...terminal })
  const { version, versions, execPath, nextTick, hrtime } = process
  const simulated = Object.assign(events, {
    ...{ platform: 'linux', arch: 'x64', version, versions, execPath, nextTick, hrtime, env },
    pid: ++lastPid,
    argv: [execPath, '/node_modules/rke2-action/dist/cli/index.js', ...args],
    exitCode: 0,
    stdin: terminal?.type ? Object.assign(Readable.from(keys(terminal)), { isTTY: true }) : stream(),
    stdout: stream(),
    stderr: stream(),
    cwd: () => around.directory,
    emitWarning() {},
    kill() {
      throw Object.assign(new Error('kill ESRCH'), { code: 'ESRCH' })
    },
    exit(code?: number) {
      if (running.hasEnded) return
      exitCode = code ?? simulated.exitCode
      events.emit('exit', exitCode)
      end()
    },
  })
  let meanwhile: (() => Promise<void>) | undefined
  let resumed: Promise<void> | undefined
  const gated: Pick<Surroundings, 'serve' | 'shortCut'> = {
    serve: (request) => around.serve(request).finally(() => resumed),
    shortCut: (...call) => around.shortCut(...call)?.finally(() => resumed),
  }
  const running: Running = {
    ...around,
    ...gated,
    process: simulated as never,
    hasEnded: false,
    random: seededRandom(),
    errors: [],
  }

  async function run(): Promise<Ended> {
    current.running = running
    const deadline = time.now() + HANGS_AFTER_MS
    main().catch((error) => {
      write(`uncaught ${error?.stack ?? error}\n`)
      simulated.exit(1)
    })
    const isOver = () => running.hasEnded || time.now() > deadline
    await time.runUntil(() => isOver() || meanwhile !== undefined)
    if (meanwhile) {
      const release = time.holdAllOf(running)
      suspended.add(simulated.pid)
      resumed = meanwhile().then(() => {
        suspended.delete(simulated.pid)
        current.running = running
        release()
      })
      await resumed
      await time.runUntil(isOver)
    }
    if (running.hasEnded) return { exitCode, text, errors: printedErrors(running.errors, text) }
    end()
    throw new Error(`${args.join(' ')} hangs:\n${text.slice(-2000)}`)
  }

  return {
    run,
    /** Stops the process as soon as it waits, and continues it after `work`, which may run another one. */
    suspend(work: () => Promise<void>) {
      meanwhile = work
    },
    signal(name: Signal) {
      if (name === 'SIGKILL' || !events.emit(name, name)) end()
    },
  }
}
