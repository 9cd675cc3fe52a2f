#!/usr/bin/env node
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { basename } from 'node:path'
import { fetchTestTools, installTestPrograms, setUpLocalCloud } from './fetch-test-tools.mjs'
import { blockedOf, planStages } from './plan-stages.mjs'
import { probeRights, probeSudo } from './probe-rights.mjs'
import { forwardSignalsToJest, runJest } from './run-jest.mjs'
import { runWithSudo } from './run-with-sudo.mjs'
import { addSystemFoldersToPath, ensurePackages, mustRunEverything, requireNode, root } from './set-up.mjs'
import { NAMES, PARTS, partsOf, roundsOf } from './stages.mjs'

// npm test -- [STAGE or PART]... [PATH]... [option of Jest]...
// Without a name it runs the stage `quick`. With `--check` it only fails if the stages can't run here.

/** Clusters mostly wait, so three parts fill two cores. */
const AT_ONCE = 3

const NEXT_STAGE = `Next, \`npm test -- slow\` adds clusters in sandboxes, the scripts of nodes, workflows, IAM policies,
random sequences of commands, other linters, and whether dist/ is current. It needs Linux, root and downloads.`

requireNode()
const args = process.argv.slice(2).filter((word) => word !== '--check')
const firstForJest = args.findIndex((word) => /^-|[/.]/.test(word))
const jestOptions = firstForJest < 0 ? [] : args.splice(firstForJest)
const isForFiles = /^[^-]/.test(jestOptions[0] ?? '')
const named = args.length ? args : [isForFiles ? 'tests' : 'quick']

const unknown = named.filter((name) => !NAMES.includes(name))
if (unknown.length) {
  console.error(`no stage ${unknown.join(', ')}; the stages and their parts are ${NAMES.join(', ')}`)
  process.exit(2)
}

const plan = await prepare(partsOf(named))
const results = []
forwardSignalsToJest()
for (const round of roundsOf(plan.run)) {
  const runInTurn = async () => {
    for (let name = round.shift(); name; name = round.shift()) results.push(await runPart(name))
  }
  await Promise.all(Array.from({ length: AT_ONCE }, runInTurn))
}
printSummary()
process.exitCode = results.some(({ fault }) => fault) ? 1 : 0

/** Gets the rights and programs that these parts need. Ends this process if they can't run, or have run under sudo. */
async function prepare(parts) {
  const wanted = parts.map((name) => ({
    ...PARTS[name],
    name,
    isNamed: !named.includes('slow') || named.includes(name),
  }))
  const needsOnlyNode = wanted.every(({ needs, tools }) => !needs && !tools)
  addSystemFoldersToPath()
  const has = needsOnlyNode ? {} : probeRights()
  const planOrExit = (sudo) => {
    const plan = planStages(wanted, { has, sudo, everything: mustRunEverything })
    if (!plan.error) return plan
    console.error(plan.error)
    process.exit(1)
  }
  let plan = planOrExit(blockedOf(wanted, has).length ? probeSudo() : undefined)
  if (process.argv.includes('--check')) process.exit(0)
  // Before sudo, so that no install script runs as root.
  ensurePackages()
  if (plan.sudo) {
    console.error(plan.sudo)
    const status = await runWithSudo(process.argv.slice(1))
    if (status !== undefined) process.exit(status)
    plan = planOrExit('refused')
  }
  // Before parts run side by side, because apt allows one installation at a time.
  installFor(
    plan.run.map((name) => PARTS[name]),
    has,
  )
  return plan
}

function installFor(parts, has) {
  if (has['system packages'] && parts.some(({ tools }) => tools === 'all')) return fetchTestTools()
  if (parts.some(({ needs }) => needs?.includes('system packages'))) installTestPrograms()
  if (parts.some(({ tools }) => tools === 'local cloud')) setUpLocalCloud()
}

async function runPart(name) {
  const started = Date.now()
  console.log(`\n▸ ${name}`)
  const result = await runSteps(name, PARTS[name]).catch(({ message }) => ({ fault: message }))
  if (result.fault) console.error(`${name}: ${result.fault}`)
  return { name, seconds: (Date.now() - started) / 1000, ...result }
}

async function runSteps(name, { commands = [], projects, without, workers = 1 }) {
  for (const [program, ...words] of commands) {
    const child = spawn(program, words, { cwd: root, stdio: ['ignore', 'inherit', 'inherit'] })
    const [status, signal] = await once(child, 'exit')
    if (status !== 0)
      return { fault: `${basename(program)} ${words.join(' ')} ended with ${status ?? signal}` }
  }
  if (!projects) return {}
  const hasWorkers = jestOptions.some((word) => /^(-i|-w|--runInBand|--maxWorkers)/.test(word))
  return runJest(name, [
    ...jestOptions,
    ...(hasWorkers ? [] : [`--maxWorkers=${workers}`]),
    ...(without ? [`--testPathIgnorePatterns=${without}`] : []),
    ...['--selectProjects', ...projects],
  ])
}

function printSummary() {
  console.log()
  for (const { name, seconds, fault } of results)
    console.log(`  ${fault ? '✗' : '✓'} ${name.padEnd(14)} ${seconds.toFixed(1).padStart(6)} s`)
  console.log()
  if (plan.leftOut) console.error(plan.leftOut)
  const tests = results
    .flatMap(({ report }) => report?.testResults ?? [])
    .flatMap((file) => file.assertionResults)
  const [passed, skipped] = ['passed', 'pending'].map((wanted) =>
    tests.filter(({ status }) => status === wanted),
  )
  // The name says why, unless the user has selected tests.
  const reasons = new Set(skipped.map(({ ancestorTitles, title }) => ancestorTitles[0] ?? title))
  if (!jestOptions.length) for (const reason of reasons) console.error(`skipped: ${reason}`)
  const failures = results.flatMap((result) => result.failures ?? [])
  for (const { file, name, reason } of failures) console.error(`failed: ${file}: ${name}\n    ${reason}`)
  const failed = results.filter(({ fault }) => fault).map(({ name }) => name)
  if (failed.length) console.error(`failed: ${failed.join(', ')}`)
  else if (named.join() === 'quick') console.log(`${NEXT_STAGE}\n`)
  console.log(`tests: ${passed.length} passed, ${failures.length} failed, ${skipped.length} skipped`)
}
