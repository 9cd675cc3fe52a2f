import { type SpawnSyncOptions, spawnSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { UserError } from '../../../../src/runtime/errors.ts'
import { onPath, searchPath } from './on-path.ts'
import { type Terminal, terminalOfProcess } from './terminal.ts'

/** How this user runs a program as root. */
export interface Root {
  /** Command prefix; empty for root. */
  prefix: readonly string[]
  /** sudo's ticket belongs to the terminal (sudoers(5), timestamp_type), so a process in another session can't use it. */
  needsTerminal: boolean
}

/** What is asked of this machine, so that tests can answer for any user. */
export interface Host {
  isRoot: boolean
  hasSudo: boolean
  terminal: Terminal
  /** Runs a command prefix with `true`. @returns its last line of errors, or undefined if it works */
  attempt(prefix: readonly string[], options?: { detached: boolean }): string | undefined
  /** Writes to the terminal, where sudo's prompt appears too. */
  announce(text: string): void
}

export const thisHost = (): Host => ({
  isRoot: process.getuid?.() === 0,
  hasSudo: onPath('sudo') !== undefined,
  terminal: terminalOfProcess(),
  attempt(prefix, { detached } = { detached: false }) {
    const [program = '', ...args] = [...prefix, 'true']
    const env = { ...process.env, PATH: searchPath() }
    const { status, stderr, error } = spawnSync(program, args, { detached, env } as SpawnSyncOptions)
    return status === 0 ? undefined : ((error?.message ?? String(stderr)).trim().split('\n').at(-1) ?? '')
  },
  announce: (text) => writeFileSync('/dev/tty', `${text}\n`),
})

/** Root that needs neither a password nor a terminal; undefined if this user has none. */
export function findRoot(host: Host): Root | undefined {
  if (host.isRoot) return { prefix: [], needsTerminal: false }
  const prefix = ['sudo', '-n']
  // A rule of sudoers may allow nothing but unshare.
  const works = [prefix, [...prefix, 'unshare']].some(
    (command) => host.hasSudo && host.attempt(command, { detached: true }) === undefined,
  )
  return works ? { prefix, needsTerminal: false } : undefined
}

/**
 * Says what root is needed for, and lets sudo ask for the password.
 * @param reasons each completes "needs root to"
 * @param hint how to go on without a prompt, with the complete command
 * @throws UserError without sudo, without a terminal, or when sudo refuses
 */
export function askForRoot(reasons: readonly string[], hint: string, host: Host): Root {
  const need = ['The local cloud needs root to', ...reasons.map((reason) => `  - ${reason}`)].join('\n')
  if (!host.hasSudo) throw new UserError(`${need}\nsudo is not installed.`, { hint })
  if (host.terminal === 'none')
    throw new UserError(`${need}\nsudo can't ask for a password, because there is no terminal.`, { hint })
  if (host.terminal === 'background') {
    // A prompt would stop the job.
    const root = { prefix: ['sudo', '-n'], needsTerminal: true }
    if (host.attempt(root.prefix) === undefined) return root
    throw new UserError(`${need}\nsudo can't ask for a password, because this job runs in the background.`, {
      hint: 'Run sudo -v first, then this command again.',
    })
  }
  host.announce(need)
  const refusal = host.attempt(['sudo'])
  if (refusal !== undefined) throw new UserError(`The local cloud did not get root: ${refusal}`, { hint })
  return { prefix: ['sudo'], needsTerminal: true }
}

/** sudo's ticket lasts 5 to 15 minutes by default. Milliseconds. */
const RENEW_MS = 60_000

/** Renews sudo's ticket while `work` runs, so that sudo doesn't ask again after a long download. */
export async function renewingTicket<T>(
  root: Root | undefined,
  host: Host,
  work: () => Promise<T>,
): Promise<T> {
  const timer = setInterval(() => root?.prefix.length && host.attempt(['sudo', '-n']), RENEW_MS)
  try {
    return await work()
  } finally {
    clearInterval(timer)
  }
}
