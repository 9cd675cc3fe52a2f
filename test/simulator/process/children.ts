import { EventEmitter } from 'node:events'
import { writeFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { current } from './current.ts'

const SESSION_PORT = 16_443

/** `spawn` for the user's commands `true` and `false`, and for the processes of a session and a heartbeat. */
export function spawn(program: string, args: readonly string[]) {
  const { time, process: parent } = current.running
  const nothing = () => {}
  const child = Object.assign(new EventEmitter(), {
    pid: 0,
    kill: nothing,
    unref: nothing,
    disconnect: nothing,
  })
  const command = program === 'bash' ? args[1] : program
  if (program === parent.execPath && args[0]?.includes('heartbeat')) return child
  if (program === parent.execPath && args[0]?.includes('session'))
    time.after(1, () => child.emit('message', { port: SESSION_PORT }))
  else if (command === 'true' || command === 'false')
    time.after(1, () => child.emit('close', command === 'true' ? 0 : 1, null))
  else throw new Error(`a simulated process can’t start ${[program, ...args].join(' ')}`)
  return child
}

/** `execFile` for the archive of logs, which stays empty. */
export function execFile(program: string, args: readonly string[], { cwd }, done: (error: null) => void) {
  if (program !== 'tar') throw new Error(`a simulated process can’t start ${program}`)
  writeFileSync(resolve(cwd, args[1] ?? ''), '')
  done(null)
}
