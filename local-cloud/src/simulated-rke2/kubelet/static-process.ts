import { spawn } from 'node:child_process'
import { closeSync, existsSync, mkdirSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { paths } from '../paths.ts'

/** The process of a static pod. It outlives RKE2, like a container. */
export interface StaticProcess {
  name: string
  image: string
  command: readonly string[]
  /** `FILE_HASH` of its manifest. */
  fileHash: string
  logFile: string
}

const RUN = join(dirname(paths.containerd), 'containers')

const pidFile = (name: string) => join(RUN, `${name}.pid`)
const startedFile = (name: string) => join(RUN, `${name}.json`)

/** What was last started under this name, also before a restart of RKE2. */
export function lastStarted(name: string): StaticProcess | undefined {
  if (!existsSync(startedFile(name))) return undefined
  return JSON.parse(readFileSync(startedFile(name), 'utf8')) as StaticProcess
}

/** The container that has this name, if it is from a manifest with another image, command or hash of files. */
export function formerOf({
  name,
  image,
  command,
  fileHash,
}: Omit<StaticProcess, 'logFile'>): StaticProcess | undefined {
  const former = lastStarted(name)
  const isSame =
    former?.image === image && former.fileHash === fileHash && isDeepStrictEqual(former.command, command)
  return isSame ? undefined : former
}

/** A process is known by the name of its component, also where Node.js runs it. */
const argumentsOf = ({ name, command: [program = '', ...rest] }: Pick<StaticProcess, 'name' | 'command'>) => [
  basename(program) === name ? program : name,
  ...rest,
]

/** Pid of the process for `name`, verified by its command line, because pids are reused after a reboot. */
export function runningPid({ name, command }: Pick<StaticProcess, 'name' | 'command'>): number | undefined {
  const file = pidFile(name)
  if (!existsSync(file)) return undefined
  const pid = Number(readFileSync(file, 'utf8'))
  return commandLineOf(pid) === argumentsOf({ name, command }).join(' ') ? pid : undefined
}

/** Empty for an exited process or a zombie. */
function commandLineOf(pid: number): string {
  try {
    return readFileSync(`/proc/${pid}/cmdline`, 'utf8').split('\0').filter(Boolean).join(' ')
  } catch {
    return ''
  }
}

/** Starts it detached, its output appended to the pod's log. @returns its pid, unless the program is missing */
export function startProcess(started: StaticProcess): number | undefined {
  const { name, command, logFile } = started
  mkdirSync(RUN, { recursive: true })
  mkdirSync(dirname(logFile), { recursive: true })
  const output = openSync(logFile, 'a')
  const [argv0, ...arguments_] = argumentsOf(started)
  const child = spawn(command[0] ?? '', arguments_, {
    argv0,
    detached: true,
    stdio: ['ignore', output, output],
    cwd: '/',
  })
  closeSync(output)
  // The next poll notices its exit, as for a process started before a restart of RKE2.
  child.once('error', () => undefined)
  child.unref()
  if (child.pid !== undefined) writeFileSync(pidFile(name), String(child.pid))
  writeFileSync(startedFile(name), JSON.stringify(started))
  return child.pid
}

export function stopProcess(process_: Pick<StaticProcess, 'name' | 'command'>): void {
  const pid = runningPid(process_)
  if (pid !== undefined) process.kill(pid, 'SIGKILL')
  rmSync(pidFile(process_.name), { force: true })
  rmSync(startedFile(process_.name), { force: true })
}
