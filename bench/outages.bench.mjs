import { resolve } from 'node:path'
import { isDeepStrictEqual, parseArgs } from 'node:util'
import { loadTypeScript } from '../bin/load-typescript.mjs'
import { root } from '../bin/set-up.mjs'

export const title =
  'outages of AWS at each kind of call, of one service alone, and at each step of a job, in simulated time'

/**
 * `--kinds calls,service,step`, `--seconds N` (600), `--source DIRECTORY` (another checkout). For `calls`: `--commands up,down`, and
 * `--at REGEX` (only these calls).
 */
export async function measure(args) {
  const options = {
    kinds: { type: 'string', default: 'calls,service,step' },
    seconds: { type: 'string', default: '600' },
    commands: { type: 'string', default: 'up,upgrade,scale,down' },
    at: { type: 'string', default: '' },
    source: { type: 'string' },
    json: { type: 'boolean' },
  }
  const { values } = parseArgs({ args, options })
  const source = resolve(values.source ?? root)
  process.chdir(root)
  const simulator = await loadTypeScript('test/sequences/outages.ts')
  const prepare = (lines) => simulator.prepare(lines, source)
  const kinds = { calls: atEachCall, service: ofOneService, step: atEachStep }
  const figures = []
  for (const kind of values.kinds.split(','))
    figures.push(
      ...(await kinds[kind]({ ...simulator, ...values, seconds: Number(values.seconds), prepare })),
    )
  return figures
}

const FAILURES = ['status', 'reset', 'silence']
// What costs money must be on its way out by then, and a command must be delayed no longer by what it can do without.
const PROMPT_SECONDS = 120

async function runUsual(run) {
  const usual = await run()
  if (usual.exitCode) throw new Error(usual.text)
  return usual
}

/** Whether a run has succeeded, and ended with the usual resources. Prints its end if not. */
function endsAsUsual(name, { exitCode, resources, text }, usual) {
  if (exitCode === 0 && isDeepStrictEqual(resources, usual.resources)) return true
  const end = text.trim().split('\n').slice(-4).join('\n  ')
  console.error(`${name}: exit ${exitCode}, ${JSON.stringify(resources)}\n  ${end}`)
  return false
}

const count = (name, what, results) => [
  { name: `${name}: ${what}`, unit: '', values: [results.length] },
  {
    name: `${name}: failed, or with other resources than usual`,
    unit: '',
    values: [results.filter((isWell) => !isWell).length],
    target: 0,
  },
]

const longest = (name, seconds) => ({
  name,
  unit: 's',
  values: [Math.round(Math.max(...seconds))],
  target: PROMPT_SECONDS,
})

/** All of AWS is down, from the first call of each kind. */
async function atEachCall({ COMMANDS, prepare, commands, seconds, at }) {
  const figures = []
  for (const command of commands.split(',')) {
    const survived = await tryEachCall(await prepare(COMMANDS[command]), seconds, new RegExp(at))
    figures.push(...count(command, 'kinds of calls', survived))
  }
  return figures
}

async function tryEachCall(run, seconds, wanted) {
  const usual = await runUsual(run)
  /** Whether the command has survived, by kind of call. */
  const survived = new Map()
  const kinds = new Set(usual.calls.filter((call) => wanted.test(call)))
  for (const at of kinds) {
    if (survived.has(at)) continue
    const result = await run({ at, seconds })
    const isWell = endsAsUsual(at, result, usual)
    if (result.outage) survived.set(at, isWell)
    // A read that has met this outage from its start needs no outage of its own.
    for (const read of result.outage?.stalled ?? [])
      if (/^(Describe|Get|List)/.test(read) && kinds.has(read) && !survived.has(read))
        survived.set(read, isWell)
  }
  return [...survived.values()]
}

/** One service is down, and the others work. */
async function ofOneService({ COMMANDS, JOBS, SERVICES, INDEPENDENT, prepare, seconds }) {
  const services = SERVICES.filter((service) => service !== 'ec2')
  const fromStep = (at) =>
    services.flatMap((service) => FAILURES.map((failure) => ({ at, service, failure, seconds })))
  const down = await prepare(COMMANDS.down)
  const { calls } = await runUsual(down)
  const beforeTermination = [...new Set(calls.slice(0, calls.indexOf('TerminateInstances')))]
  const duringDown = services.flatMap((service) => beforeTermination.map((at) => ({ at, service, seconds })))
  // All services have one address in the simulator, so a first call without a connection would count as a wrong endpoint.
  const beforeDown = fromStep(0).filter(({ failure }) => failure === 'status')
  return [
    ...(await tryDeletions('down', down, [...beforeDown, ...duringDown])),
    ...(await tryDeletions('post step', await prepare(JOBS['root action']), fromStep(1))),
    ...(await tryIndependent(INDEPENDENT, prepare, seconds)),
  ]
}

async function tryDeletions(name, run, outages) {
  const usual = await runUsual(run)
  const [results, machines, balancer] = [[], [], []]
  for (const outage of outages) {
    const result = await run(outage)
    results.push(endsAsUsual(JSON.stringify(outage), result, usual))
    machines.push(result.outage.secondsUntil('machines'))
    if (outage.service !== 'elasticloadbalancing') balancer.push(result.outage.secondsUntil('balancer'))
  }
  return [
    ...count(`${name} without one service`, 'outages', results),
    longest(`${name} without one service: until the machines are terminated, at most`, machines),
    longest(`${name} without one service: until the load balancer is deleted, at most`, balancer),
  ]
}

async function tryIndependent(commands, prepare, seconds) {
  const [results, delays] = [[], []]
  const duration = ({ startedAt, endedAt }) => (endedAt - startedAt) / 1000
  for (const { lines, services } of commands) {
    const run = await prepare(lines)
    const usual = await runUsual(run)
    for (const service of services) {
      const result = await run({ at: 0, service, seconds, failure: 'status' })
      results.push(endsAsUsual(`${lines.at(-1)} without ${service}`, result, usual))
      delays.push(duration(result) - duration(usual))
    }
  }
  const name = 'commands without a service that they don’t need'
  return [...count(name, 'outages', results), longest(`${name}: delay, at most`, delays)]
}

/** All of AWS is down before the first call of a step. The job's first step has never reached AWS, and so gives up. */
async function atEachStep({ JOBS, prepare, seconds }) {
  const figures = []
  for (const [name, lines] of Object.entries(JOBS)) {
    const run = await prepare(lines)
    const usual = await runUsual(run)
    const results = []
    for (let at = 1; ; at++) {
      const result = await run({ at, seconds, failure: 'reset' })
      if (!result.outage) break
      results.push(endsAsUsual(`${name}, step ${at + 1}`, result, usual))
    }
    figures.push(...count(name, 'steps that begin with an outage', results))
  }
  return figures
}
