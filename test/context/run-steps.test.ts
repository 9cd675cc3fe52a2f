import { expect, test } from '@jest/globals'
import { runSteps } from '../../src/context/phase.ts'

test.each([
  [[], ['create', 'verify', 'outputs'], undefined],
  [['create'], ['create', 'hold', 'outputs'], 'create'],
  [['verify', 'hold'], ['create', 'verify', 'hold', 'outputs'], 'verify'],
])('when %j fail, %j run, and the error is that of %s', async (failing, expected, cause) => {
  const ran = []
  const step = (name) => async () => {
    ran.push(name)
    if (failing.includes(name)) throw new Error(name)
  }
  const error = await runSteps([
    step('create'),
    step('verify'),
    { if: 'failure', run: step('hold') },
    { if: 'always', run: step('outputs') },
  ]).catch(({ message }) => message)
  expect({ ran, error }).toEqual({ ran: expected, error: cause })
})
