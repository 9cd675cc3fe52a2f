import type { ChildProcess } from 'node:child_process'
import { createRequire, syncBuiltinESMExports } from 'node:module'
import { afterAll } from '@jest/globals'
import { fakeProc } from '../simulator/process/fake-proc.ts'
import { replaceMembers } from '../simulator/process/replace-members.ts'

// `npm test` needs only Node. So its tests find no other program and no real /proc, even on a machine that has them.

// An import would keep the real functions in Jest's sandbox.
const require = createRequire(import.meta.url)
const children = require('node:child_process')

/** Any other program gets a name that explains its ENOENT. */
const ifNode = (program: string) =>
  program === process.execPath || program.includes('/node_modules/')
    ? program
    : `${program} (only a file named *.linux.test.ts may start it)`

const { spawnSync, execFileSync } = children
const { spawn } = children.ChildProcess.prototype

function spawnIfNode(this: ChildProcess, options) {
  const result = spawn.call(this, { ...options, file: ifNode(options.file) })
  // Node would send the signal to pid 0, which is the whole process group.
  if (!this.pid) this.kill = () => false
  return result
}

function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0)
  } catch (error) {
    return error.code === 'EPERM'
  }
}

const restores = [
  replaceMembers(children.ChildProcess.prototype, { spawn: spawnIfNode }),
  replaceMembers(children, {
    spawnSync: (program, ...rest) => spawnSync(ifNode(program), ...rest),
    execFileSync: (program, ...rest) => execFileSync(ifNode(program), ...rest),
  }),
  replaceMembers(require('node:fs'), fakeProc(isRunning)),
]
syncBuiltinESMExports()
process.env['PATH'] = '/no-programs'

// The worker's next file may belong to another project.
afterAll(() => {
  for (const restore of restores) restore()
  syncBuiltinESMExports()
})
