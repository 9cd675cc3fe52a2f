import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { closeSync, constants, openSync } from 'node:fs'
import { Socket } from 'node:net'
import { join } from 'node:path'
import type { Readable } from 'node:stream'
import { searchPath } from '../tools/on-path.ts'
import type { Root } from '../tools/root.ts'
import { run } from '../tools/run.ts'
import detachScript from './scripts/detach.sh'

/** The cloud's processes, with those that restore the host after it. */
export interface CloudProcess {
  stdout: Readable
  /** Closes their standard input, which needs no rights. So does the end of this process. */
  stop(): void
  ended: Promise<unknown>
}

/**
 * Runs the cloud in a session of its own: Ctrl-C in a terminal goes to the launcher only, which then stops the cloud in order.
 * @param root who runs it; undefined for this user
 * @throws UserError when sudo refuses
 */
export function spawnCloud(root: Root | undefined, command: readonly string[], state: string): CloudProcess {
  if (root?.needsTerminal) return detachAfterSudo(root, command, state)
  const [program = '', ...args] = [...(root?.prefix ?? []), ...command]
  const env = { ...process.env, PATH: searchPath() }
  const child = spawn(program, args, { detached: true, env, stdio: ['pipe', 'pipe', 'inherit'] })
  return { stdout: child.stdout, stop: () => child.stdin.end(), ended: once(child, 'exit') }
}

/**
 * sudo runs in the terminal only until the command has left it. If it stayed, it would pass Ctrl-C and a hangup on to the cloud, and read what
 * the user types. The command's streams are named pipes, because those of sudo end with it.
 */
function detachAfterSudo({ prefix }: Root, command: readonly string[], state: string): CloudProcess {
  const [stdin, stdout, stderr] = [join(state, 'stdin'), join(state, 'stdout'), join(state, 'stderr')]
  run('mkfifo', [stdin, stdout, stderr])
  const openReader = (pipe: string) => openSync(pipe, constants.O_RDONLY | constants.O_NONBLOCK)
  const [input, output, errors] = [openSync(stdin, constants.O_RDWR), openReader(stdout), openReader(stderr)]
  const [sudo = '', ...args] = prefix
  run(
    sudo,
    [...args, 'bash', '-c', detachScript, 'detach', stdin, stdout, stderr, ...command],
    undefined,
    'sudo',
  )
  const read = (fd: number) => new Socket({ fd, readable: true, writable: false })
  const [events, log] = [read(output), read(errors)]
  log.on('data', (text) => process.stderr.write(text))
  let isOpen = true
  return {
    stdout: events,
    stop() {
      if (isOpen) closeSync(input)
      isOpen = false
    },
    ended: Promise.all([once(events, 'close'), once(log, 'close')]),
  }
}
