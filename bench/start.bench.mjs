import { spawn } from 'node:child_process'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { parseArgs } from 'node:util'
import { root } from '../bin/set-up.mjs'
import { watchMemory } from './memory.mjs'

export const title =
  'npm start: a cluster of 3 + 3 created, verified and deleted, by phase, with the memory of all processes'

// A line of an action's log: seconds since its start, phase, message.
const LINE = /^ *(\d+\.\d)s {2}(\S+) /

/** @returns the seconds by phase and in total, without the installation, and the peak memory in GiB */
function runOnce(controlPlane, topology) {
  const settings = ['--control-plane', controlPlane, '--topology', topology]
  const start = [join(root, 'bin/start.mjs'), '--plain', ...settings]
  const child = spawn(process.execPath, start, {
    stdio: ['ignore', 'pipe', 'inherit'],
    env: { ...process.env, NO_COLOR: '1' },
  })
  const endMemory = watchMemory(child.pid)
  const phases = {}
  const lines = []
  let begun = 0
  createInterface({ input: child.stdout }).on('line', (line) => {
    lines.push(line)
    // The first line that is not about the installation starts the clock.
    if (!begun && line && !line.startsWith('set-up:')) begun = performance.now()
    const [, seconds, name] = LINE.exec(line) ?? []
    if (!name) return
    phases[name] ??= { from: Number(seconds), to: 0 }
    phases[name].to = Number(seconds)
  })
  return new Promise((resolve, reject) => {
    child.on('close', (code) => {
      const memory = endMemory()
      if (code !== 0)
        return reject(new Error(`npm start ended with ${code}:\n${lines.slice(-30).join('\n')}`))
      resolve({ phases, memory, total: (performance.now() - begun) / 1000 })
    })
  })
}

// GiB of all processes.
const MAX_RSS = { light: 2.5, upstream: 4 }

/** `--runs N`, default 3; `--control-plane light,upstream`, default both; `--topology datacenter`, default cloud. */
export async function measure(args) {
  const { values } = parseArgs({
    args,
    options: {
      runs: { type: 'string', default: '3' },
      'control-plane': { type: 'string', default: 'light,upstream' },
      topology: { type: 'string', default: 'cloud' },
      json: { type: 'boolean' },
    },
  })
  const figures = []
  for (const controlPlane of values['control-plane'].split(','))
    figures.push(...(await measureOne(controlPlane, Number(values.runs), values.topology)))
  return figures
}

async function measureOne(controlPlane, count, topology) {
  const runs = []
  for (let run = 0; run < count; run++) runs.push(await runOnce(controlPlane, topology))
  const figure = (name, unit, of, most) => ({ name, unit, values: runs.map(of), target: most })
  const secondsOf = (name) => (run) => (run.phases[name]?.to ?? 0) - (run.phases[name]?.from ?? 0)
  const phases = Object.keys(runs[0]?.phases ?? {}).filter((name) => secondsOf(name)(runs[0]) > 0)
  return [
    figure(`${controlPlane}: created, verified and deleted`, 's', ({ total }) => total),
    ...phases.map((name) => figure(`  ${name}`, 's', secondsOf(name))),
    figure('  RSS of all processes, peak', 'GiB', ({ memory }) => memory.rss, MAX_RSS[controlPlane]),
    figure('    the same with shared pages once (PSS)', 'GiB', ({ memory }) => memory.pss),
    figure('    processes then', '', ({ memory }) => memory.processes),
  ]
}
