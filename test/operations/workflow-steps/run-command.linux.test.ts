import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { afterAll, expect, test } from '@jest/globals'
import { runCommand } from '../../../src/operations/workflow-steps/definition.ts'
import { systemClock } from '../../../src/runtime/clock.ts'
import { parseInputs } from '../../../src/runtime/inputs.ts'

const DIR = mkdtempSync(join(tmpdir(), 'run-command-'))
afterAll(() => rmSync(DIR, { recursive: true }))

async function run(values, more = {}) {
  const [masked, outputs] = [[], []]
  const deadline = new Date(Date.now() + 60_000).toISOString()
  const error = await runCommand
    .run(parseInputs(runCommand.inputs, { deadline, ...values }), {
      clock: systemClock,
      signal: new AbortController().signal,
      env: { PATH: process.env['PATH'], DIR, INPUT_RUN: 'of the step' },
      log: { secret: (value) => masked.push(value) },
      output: (name) => outputs.push(name),
      ...more,
    })
    .catch((thrown) => thrown)
  return { error, masked, outputs }
}

test('the command gets each secret as text, and each is masked', async () => {
  const result = await run({
    run: 'echo "$A|$B|$C|$INPUT_RUN" >"$DIR/seen"',
    'run-env': '# shop\r\nA=$(id) "x"\r\n\r\nC=\r\nB=a=b',
  })
  expect(result).toEqual({ error: undefined, masked: ['$(id) "x"', 'a=b'], outputs: [] })
  expect(readFileSync(join(DIR, 'seen'), 'utf8')).toBe('$(id) "x"|a=b||\n')
})

test('at the deadline all of its processes end, even if they ignore SIGTERM', async () => {
  const file = join(DIR, 'pid')
  const sleep = async () => {
    while (!existsSync(file)) await setTimeout(10)
  }
  const command = 'cd "$DIR"; trap "" TERM; sleep 600 & printf $! >new; mv new pid; wait'
  const result = await run({ run: command }, { clock: { ...systemClock, sleep } })
  expect(result).toMatchObject({ error: { code: 'command-timed-out' }, outputs: ['timed-out'] })
  while (existsSync(`/proc/${readFileSync(file, 'utf8')}/exe`)) await setTimeout(10)
})
