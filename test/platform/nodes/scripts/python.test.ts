import { expect, test } from '@jest/globals'
import { findCause } from '../../../../src/decisions/failures/causes.ts'
import { checkMachine } from '../../../../src/features/own-machines/machine-scripts.ts'
import { ready } from '../../../../src/platform/nodes/scripts.ts'
import { createMachine } from './machine.ts'

test.each([
  ['exit 127', 'python3 is not installed'],
  ['echo Python 3.5.2', 'python3 is Python 3.5.2'],
])('the first script on a machine refuses a python3 that does `%s`', (python3, reason) => {
  const { run } = createMachine({ python3 })
  for (const script of [ready(), checkMachine('server')]) {
    const { code, stdout } = run(script)
    expect([code, stdout]).toEqual([1, `nodes need Python 3.6 or later, but ${reason}\n`])
    expect(findCause(stdout)?.change).toMatch(/^install Python 3\.6/)
  }
})

test.each(['3.6.8', '3.8.10', '3.10.12', '3.13.1'])('Python %s is enough', (version) => {
  expect(createMachine({ python3: `echo Python ${version}` }).run(ready()).code).toBe(0)
})
