import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { afterAll, expect, test } from '@jest/globals'
import { runCommand } from '../../../src/features/workflow-steps/definition.ts'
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
      env: { PATH: process.env['PATH'], DIR, INPUT_RUN: 'of the step', ACTIONS_RUNTIME_TOKEN: 'of actions' },
      tempDirectory: DIR,
      log: { secret: (value) => masked.push(value) },
      output: (name) => outputs.push(name),
      ...more,
    })
    .catch((thrown) => thrown)
  return { error, masked, outputs }
}

test('the command gets each secret as text, and each is masked', async () => {
  const result = await run({
    run: 'echo "$A|$B|$C|$INPUT_RUN$ACTIONS_RUNTIME_TOKEN" >"$DIR/seen"',
    'run-env': '# shop\r\nA=$(id) "x"\r\n\r\nC=\r\nB=a=b',
  })
  expect(result).toEqual({ error: undefined, masked: ['$(id) "x"', 'a=b'], outputs: [] })
  expect(readFileSync(join(DIR, 'seen'), 'utf8')).toBe('$(id) "x"|a=b||\n')
})

test.each([
  ['a search for processes doesn’t find the shell', { run: '! grep -q "port-forward" /proc/$$/cmdline' }],
  ['a PATH without bash starts it too', { run: 'true', 'run-env': 'PATH=$PATH:/opt/bin' }],
  ['a distant deadline doesn’t stop it', { run: 'sleep 0.1', deadline: '2099-01-01T00:00:00Z' }],
])('%s', async (_, values) => {
  expect((await run(values)).error).toBeUndefined()
})

const until = async (isDone: () => boolean) => {
  while (!isDone()) await setTimeout(10)
}

/** A clock whose deadline comes once the first file exists. The five seconds pass once the second does. */
function clockUntil(ready: string, done = ready) {
  let now = Date.now()
  const sleep = async (ms: number) => {
    await until(() => existsSync(join(DIR, ms > 5_000 ? ready : done)))
    now += ms
  }
  return { now: () => now, sleep }
}

test.each([
  ['ignore SIGTERM', 'trap "" TERM; sleep 600'],
  ['have a group of their own', 'timeout 600 sleep 600'],
  ['have a session of their own', 'setsid sleep 600'],
])('at the deadline all of its processes end, even if they %s', async (_, command) => {
  const file = join(DIR, 'pid')
  rmSync(file, { force: true })
  const script = `cd "$DIR"; ${command} & until grep -qE 'sleep|timeout' /proc/$!/comm; do :; done; printf $! >new; mv new pid; wait`
  const result = await run({ run: script }, { clock: clockUntil('pid') })
  expect(result).toMatchObject({ error: { code: 'command-timed-out' }, outputs: ['timed-out'] })
  await until(() => !existsSync(`/proc/${readFileSync(file, 'utf8')}/exe`))
})

test('a script has time to clean up after the shell that started it has ended', async () => {
  const script = `trap 'sleep 0.2; touch cleaned; exit' TERM; touch started; while :; do sleep 0.05; done`
  const values = { run: 'cd "$DIR"; bash -c "$SCRIPT"; echo done', 'run-env': `SCRIPT=${script}` }
  await run(values, { clock: clockUntil('started', 'cleaned') })
  expect(existsSync(join(DIR, 'cleaned'))).toBe(true)
})
