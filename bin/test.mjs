#!/usr/bin/env node
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fetchTestTools, setUpLocalCloud } from './fetch-test-tools.mjs'
import { findFlows } from './find-flows.mjs'
import { changed, fingerprint } from './generated.mjs'
import { blockedOf, planStages } from './plan-stages.mjs'
import { probeRights, probeSudo } from './probe-rights.mjs'
import { forwardSignalsToJest, runJest } from './run-jest.mjs'
import { runWithSudo } from './run-with-sudo.mjs'
import {
  addSystemFoldersToPath,
  ensurePackages,
  mustRunEverything,
  requireNode,
  root,
  run,
} from './set-up.mjs'

// `npm test -- slow vm` runs the stages that are named, and `npm test` the stage `quick`. Their parts, such as `unit`, can be named too.
// With `--check` it only fails if they can't run here.

requireNode()
addSystemFoldersToPath()

const has = probeRights()
const counts = { passed: 0, skipped: 0 }
/** What was skipped, by the name that says why. */
const notRun = new Set()

/** Runs a program of Node without blocking other stages. @throws Error if it fails */
async function node(...args) {
  const child = spawn(process.execPath, args, { cwd: root, stdio: ['ignore', 'inherit', 'inherit'] })
  const [status, signal] = await once(child, 'exit')
  if (status !== 0) throw new Error(`node ${args.join(' ')} ended with ${status ?? signal}`)
}

/** Runs one jest project and adds up what it counted. @throws Error with `tests`, those that failed */
async function jest(project, ...options) {
  const { report, fault, tests } = await runJest(project, scratch, options)
  for (const { assertionResults } of report?.testResults ?? [])
    for (const { status, ancestorTitles, title } of assertionResults)
      if (status === 'pending') notRun.add(ancestorTitles[0] ?? title)
  counts.passed += report?.numPassedTests ?? 0
  counts.skipped += report?.numPendingTests ?? 0
  if (fault) throw Object.assign(new Error(`${project}: ${fault}`), { tests })
}

/** One file after another, selected by patterns of their paths. */
const inTurn = (project, { only, without } = {}) =>
  jest(
    project,
    '--maxWorkers=1',
    ...(only ? [`--testPathPatterns=${only}`] : []),
    ...(without ? [`--testPathIgnorePatterns=${without}`] : []),
  )

/** The wire's models are what the generator makes of AWS's, and other people's clients and stand-ins get what they expect. */
async function peers() {
  run('python3', ['local-cloud/build/generate-wire-model.py', '--check'])
  await inTurn('peers')
}

/** dist/, action.yml, READMEs and the schema must be what the sources make. */
async function builtFilesAreFresh() {
  const before = fingerprint()
  await node('bin/build/build.mjs')
  const stale = changed(before, fingerprint())
  if (stale.length)
    throw new Error(`stale until now, freshly built: commit them\n  ${stale.slice(0, 20).join('\n  ')}`)
}

const COLUMNS = 'e2e/columns/'
/** How the local cloud runs upstream's control plane. */
const UPSTREAM_CONTRACTS = 'rke2/(like-real-)?upstream.test|machines/our-cilium.test'
const MACHINES = 'contract/machines'
/** These run the scripts of nodes in real bash and Python, in namespaces, or pack the npm package. */
const SCRIPTS = 'test/(.*/scripts/|build/package)'
/** These run whole flows under each role and policy. */
const SECURITY = 'test/security/'
const EVERY_WORKFLOW = 'workflows/every-'

/** The test files that call unshare, themselves or through machine.ts. */
function filesWithUserNamespaces() {
  const search = [
    'grep',
    '--untracked',
    '-lE',
    "scripts/(serving-)?machine\\.ts'|\\('unshare', \\[",
    '--',
    'test/*.test.ts',
  ]
  return run('git', search, { stdio: 'pipe', encoding: 'utf8' }).trim().split('\n')
}

/** The tests of jest's project `unit` that are flows, or those that are not. */
function unitOrFlows(wantsFlows) {
  const listed = run('git', ['ls-files', '-co', '--exclude-standard', '*.test.ts'], {
    stdio: 'pipe',
    encoding: 'utf8',
  })
  const files = listed
    .trim()
    .split('\n')
    .filter((file) => existsSync(join(root, file)))
  const flows = new Set(findFlows(files))
  const without = [SCRIPTS, SECURITY, ...(has['user namespaces'] ? [] : filesWithUserNamespaces())]
  const excluded = new RegExp(without.join('|'))
  const selected = files.filter((file) => flows.has(file) === wantsFlows && !excluded.test(file))
  // Jest would print the whole list if it were given as --testPathPatterns.
  return jest('unit', '--maxWorkers=2', '--testMatch', ...selected.map((file) => `<rootDir>/${file}`))
}

const stages = {
  types: () => node('node_modules/typescript/bin/tsc'),
  lint: async () => {
    await node('node_modules/@biomejs/biome/bin/biome', 'check', '--error-on-warnings')
    await node('node_modules/knip/bin/knip.js')
    await node('bin/lint.mjs')
  },
  unit: () => unitOrFlows(false),
  flows: () => unitOrFlows(true),
  security: () => jest('unit', '--maxWorkers=2', `--testPathPatterns=${SECURITY}`),
  scripts: () => jest('unit', '--maxWorkers=2', `--testPathPatterns=${SCRIPTS}`),
  cluster: () => inTurn('cluster'),
  build: builtFilesAreFresh,
  kubernetes: () => node('bin/real-parts.mjs'),
  e2e: () => inTurn('e2e', { without: `${COLUMNS}(upstream|light)` }),
  workflows: () => inTurn('workflows', { without: EVERY_WORKFLOW }),
  // Those that lend this machine's cgroups to containers go one after another; the others have namespaces of their own.
  machines: () => inTurn('contract', { only: MACHINES, without: UPSTREAM_CONTRACTS }),
  peers,
  contract: () => inTurn('contract', { without: `${MACHINES}|${UPSTREAM_CONTRACTS}` }),
  upstream: async () => {
    await inTurn('contract', { only: UPSTREAM_CONTRACTS })
    await inTurn('e2e', { only: `${COLUMNS}upstream` })
  },
  light: () => inTurn('e2e', { only: `${COLUMNS}light` }),
  'every-workflow': () => inTurn('workflows', { only: EVERY_WORKFLOW }),
  simulation: () => stages.contract().then(peers),
  clusters: () => stages.upstream().then(stages.light),
  vm: () => jest('vm', '--maxWorkers=2'),
}

const ROOT = { needs: ['root'] }
const OFFLINE = { 'the guard that keeps child processes offline': 'namespaces' }
/** What a stage needs, see plan-stages.mjs. The others run for every user. */
const requirements = {
  unit: { parts: OFFLINE },
  flows: { parts: { 'the flows that run scripts of nodes': 'user namespaces', ...OFFLINE } },
  security: { parts: OFFLINE },
  scripts: { needs: ['user namespaces'] },
  cluster: { needs: ['namespaces', 'system packages'] },
  e2e: ROOT,
  workflows: ROOT,
  machines: ROOT,
  contract: ROOT,
  upstream: ROOT,
  light: ROOT,
  'every-workflow': ROOT,
  simulation: ROOT,
  clusters: ROOT,
  vm: ROOT,
}

/** The stages in neither group run only when they are named. ci.yml gives each a machine of its own. */
const groups = {
  // The longest start first, so that no core is idle while the cluster waits.
  quick: ['cluster', 'flows', 'unit', 'types', 'lint'],
  slow: ['build', 'kubernetes', 'e2e', 'workflows', 'machines', 'scripts', 'security'],
}
/** What a contributor needs to know. CONTRIBUTING.md has their table. */
const STAGES = ['quick', 'slow', 'clusters', 'simulation', 'every-workflow', 'vm']
/** Other stages use what these build or download. */
const FIRST = ['build', 'kubernetes']
/** Without the stage `kubernetes`, tests of these would skip themselves. */
const WITH_KUBERNETES = ['machines', 'upstream', 'clusters']
/** More would overload two cores. */
const AT_ONCE = 2

const args = process.argv.slice(2)
const named = args.filter((word) => word !== '--check')
const asked = (named.length ? named : ['quick']).flatMap((name) => groups[name] ?? name)
const unknown = asked.filter((name) => !(name in stages))
if (unknown.length) {
  console.error(
    `no stage ${unknown.join(', ')}; there are ${STAGES.join(', ')}. Their parts: ${Object.keys(stages)
      .filter((name) => !STAGES.includes(name))
      .join(', ')}`,
  )
  process.exit(2)
}

if (asked.some((name) => WITH_KUBERNETES.includes(name))) asked.push('kubernetes')
const wanted = [...new Set(asked)].map((name) => ({
  name,
  isNamed: named.includes(name),
  ...requirements[name],
}))

/** Ends this process if the stages can't run. */
function planOrExit(sudo) {
  const plan = planStages(wanted, { has, sudo, everything: mustRunEverything })
  if (!plan.error) return plan
  console.error(plan.error)
  process.exit(1)
}

let plan = planOrExit(blockedOf(wanted, has).length ? probeSudo() : undefined)
if (args.includes('--check')) process.exit(0)
// Before sudo, so that no install script runs as root.
ensurePackages()
if (plan.sudo) {
  console.error(plan.sudo)
  const status = await runWithSudo(process.argv.slice(1))
  if (status !== undefined) process.exit(status)
  plan = planOrExit('refused')
}

forwardSignalsToJest()
const scratch = mkdtempSync(join(tmpdir(), 'rke2-action-test-'))
process.on('exit', () => rmSync(scratch, { recursive: true, force: true }))
const took = []
/** What went wrong, by stage. */
const failed = new Map()
// Before stages run side by side, because apt allows one installation at a time.
if (has['system packages']) {
  if (plan.run.every((name) => groups.quick.includes(name))) setUpLocalCloud()
  else fetchTestTools()
}
await runStages(plan.run.filter((name) => FIRST.includes(name)))
await runStages(plan.run.filter((name) => !FIRST.includes(name)))

async function runStages(names) {
  const runInTurn = async () => {
    for (let name = names.shift(); name; name = names.shift()) await runStage(name)
  }
  await Promise.all(Array.from({ length: AT_ONCE }, runInTurn))
}

async function runStage(name) {
  const started = Date.now()
  console.log(`\n▸ ${name}`)
  try {
    await stages[name]()
  } catch (error) {
    failed.set(name, error)
    console.error(error.message)
  }
  took.push({ name, seconds: (Date.now() - started) / 1000 })
}

console.log()
for (const { name, seconds } of took)
  console.log(`  ${failed.has(name) ? '✗' : '✓'} ${name.padEnd(12)} ${seconds.toFixed(1).padStart(6)} s`)
console.log()
if (plan.leftOut) console.error(plan.leftOut)
for (const name of notRun) console.error(`skipped: ${name}`)
const faults = [...failed.values()].flatMap(({ tests = [] }) => tests)
for (const { file, name, reason } of faults) console.error(`failed: ${file}: ${name}\n    ${reason}`)
if (failed.size) console.error(`failed: ${[...failed.keys()].join(', ')}`)
console.log(`tests: ${counts.passed} passed, ${faults.length} failed, ${counts.skipped} skipped`)
process.exit(failed.size ? 1 : 0)
