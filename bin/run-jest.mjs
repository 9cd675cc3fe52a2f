import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs'
import { join, relative } from 'node:path'
import { stripVTControlCharacters } from 'node:util'
import { root } from './set-up.mjs'

/** Far above what a part takes on a slow machine. `vm` emulates its processors, and needs hours for a real RKE2. */
const deadlineMinutes = (part) => (part === 'vm' ? 360 : 60)
/** Jest's own end, after its report is written. */
const LINGERING_SECONDS = 30

/** Enough for what was expected and what came. */
const REASON_LINES = 6

/**
 * A worker keeps its modules, so frequent garbage collection finds little. Most code of a test runs too briefly for V8's early optimization
 * to pay off. Later releases of Node optimize later by themselves, and may not have the last flag. Workers inherit the flags.
 */
const V8_FLAGS = [
  '--min-semi-space-size=32',
  '--max-semi-space-size=32',
  '--initial-old-space-size=900',
  '--single-threaded-gc',
  '--no-flush-bytecode',
  ...(process.versions.node.startsWith('20.') ? ['--interrupt-budget=1500000'] : []),
]

/** They stay, because they have the time of each test. */
const REPORTS = join(root, '.cache/test-reports')

const groups = new Set()

/** Ctrl-C does not reach jest, which has a process group of its own. */
export function forwardSignalsToJest() {
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'])
    process.on(signal, () => {
      for (const group of groups) kill(group, signal)
      process.exit(1)
    })
}

function kill(group, signal) {
  try {
    process.kill(-group, signal)
  } catch (error) {
    // macOS answers EPERM for a group of processes that have all ended.
    if (!['ESRCH', 'EPERM'].includes(error.code)) throw error
  }
}

/**
 * Runs Jest in a process group of its own, so that nothing of it outlives it: a test that leaves something
 * open would keep jest, and with it the whole gate, waiting for ever.
 * @returns what jest reported, why the run is no good, if it is not, and the tests that failed, if that is why
 */
export async function runJest(part, options) {
  const file = join(REPORTS, `${part}.json`)
  mkdirSync(REPORTS, { recursive: true })
  rmSync(file, { force: true })
  const child = spawn(
    process.execPath,
    [
      ...V8_FLAGS,
      '--experimental-vm-modules',
      '--disable-warning=ExperimentalWarning',
      'node_modules/jest/bin/jest.js',
      '--json',
      `--outputFile=${file}`,
      ...options,
    ],
    {
      cwd: root,
      detached: true,
      stdio: ['ignore', 'inherit', 'inherit'],
      env: { ...process.env, AWS_SDK_JS_NODE_VERSION_SUPPORT_WARNING_DISABLED: 'true' },
    },
  )
  groups.add(child.pid)
  const hung = watch(child.pid, file, deadlineMinutes(part))
  const [status] = await once(child, 'close')
  hung.stop()
  kill(child.pid, 'SIGKILL')
  groups.delete(child.pid)
  const report = existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : undefined
  return { report, fault: hung.why ?? faultOf(status, report), failures: hung.why ? [] : failedTests(report) }
}

/** A file that failed as a whole, before or after its tests, has no name of a test. */
function failedTests({ testResults } = { testResults: [] }) {
  return testResults
    .filter(({ status }) => status === 'failed')
    .flatMap(({ name, message, assertionResults }) => {
      const file = relative(root, name)
      const failed = assertionResults.filter(({ status }) => status === 'failed')
      if (!failed.length) return [{ file, name: '', reason: firstLines(message) }]
      return failed.map(({ fullName, failureMessages }) => ({
        file,
        name: fullName,
        reason: firstLines(failureMessages.join('\n')),
      }))
    })
}

const firstLines = (text) =>
  stripVTControlCharacters(text).trim().split('\n').slice(0, REASON_LINES).join('\n    ')

/** Ends what does not end by itself. */
function watch(group, file, minutes) {
  const started = Date.now()
  let reported
  const watching = {
    why: undefined,
    stop: () => clearInterval(timer),
  }
  const timer = setInterval(() => {
    if (existsSync(file)) reported ??= Date.now()
    watching.why = whyHung(Date.now(), started, reported, minutes)
    if (!watching.why) return
    watching.stop()
    kill(group, 'SIGKILL')
  }, 1_000)
  return watching
}

function whyHung(now, started, reported, minutes) {
  if (reported && now - reported > LINGERING_SECONDS * 1_000)
    return `its tests are over, but something that one of them started was still open after ${LINGERING_SECONDS} s: killed`
  if (now - started > minutes * 60_000)
    return `no end within ${minutes} minutes: killed. The suite that hangs is the one without PASS or FAIL above`
  return undefined
}

function faultOf(status, report) {
  if (!report) return `jest ended with ${status} and without a report`
  if (status !== 0 || report.numPassedTests === 0)
    return `${report.numFailedTests} tests failed, ${report.numPassedTests} passed`
  return undefined
}
