import { createRequire, syncBuiltinESMExports } from 'node:module'
import { afterAll } from '@jest/globals'
import { fakeProc } from '../simulator/process/fake-proc.ts'
import { replaceMembers } from '../simulator/process/replace-members.ts'

// `npm test` needs only Node. So its tests find no other program and no real /proc, even on a machine that has them.

// An import would keep the real functions in Jest's sandbox.
const require = createRequire(import.meta.url)
const children = require('node:child_process')

const guard = (real) =>
  function startIfNode(this: unknown, first, ...rest) {
    const program = first.file ?? first
    if (program === process.execPath || program.includes('/node_modules/'))
      return real.call(this, first, ...rest)
    const message = `npm test has no ${program}: a test that needs it belongs in a file named *.linux.test.ts`
    throw Object.assign(new Error(message), { code: 'ENOENT' })
  }

const guardAll = (holder: object, ...names: string[]) =>
  replaceMembers(holder, Object.fromEntries(names.map((name) => [name, guard(holder[name])])))

function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0)
  } catch (error) {
    return error.code === 'EPERM'
  }
}

const restores = [
  guardAll(children.ChildProcess.prototype, 'spawn'),
  guardAll(children, 'spawnSync', 'execFileSync', 'execSync'),
  replaceMembers(require('node:fs'), fakeProc(isRunning)),
]
syncBuiltinESMExports()
process.env['PATH'] = '/no-programs'

// The worker's next file may belong to another project.
afterAll(() => {
  for (const restore of restores) restore()
  syncBuiltinESMExports()
})
