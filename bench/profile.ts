import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { cpus } from 'node:os'

// No multiple of it is the period of a poll.
const PERIOD_SECONDS = 0.0203

/** `ours` is all that this process starts, however short-lived, except RKE2 and what RKE2 starts. */
type Owner = 'ours' | 'cluster' | 'other'

export interface Sample {
  seconds: number
  owner: Owner
  program: string
}

/** The clock of the samples, in seconds. */
export const monotonic = () => Number(process.hrtime.bigint()) / 1e9

/** Samples all cores with perf. @returns a function that stops it */
export async function startProfile(file: string): Promise<() => Promise<Sample[]>> {
  const flags = `record -q -a -B -N --no-bpf-event -k monotonic -e cpu-clock -c ${Math.round(PERIOD_SECONDS * 1e9)}`
  // It ends with the input of cat, and so with this process.
  const perf = spawn('perf', [...flags.split(' '), '-o', file, 'cat'], { stdio: ['pipe', 'pipe', 'inherit'] })
  const exited = once(perf, 'exit')
  perf.stdin.write('\n')
  await Promise.race([once(perf.stdout, 'data'), exited])
  if (perf.exitCode !== null) throw new Error('perf could not sample all cores: run this as root')
  return async () => {
    perf.stdin.end()
    await exited
    const words = ['script', '-i', file, '--show-task-events', '-F', 'comm,pid,time']
    return parseSamples(execFileSync('perf', words, { encoding: 'utf8', maxBuffer: 2 ** 28 }))
  }
}

function parseSamples(text: string): Sample[] {
  const owners = new Map<string, Owner>()
  const ownerOf = (pid: string) => (pid === String(process.pid) ? 'ours' : (owners.get(pid) ?? 'other'))
  return text.split('\n').flatMap((line) => {
    const [, program, pid, seconds, event = ''] = /^\s*(.*?)\s+(-?\d+)\s+(\d+\.\d+):\s*(.*)/.exec(line) ?? []
    const [, child, parent] = /^PERF_RECORD_FORK\((\d+):\d+\):\((\d+):/.exec(event) ?? []
    if (child) owners.set(child, ownerOf(parent))
    if (/^PERF_RECORD_COMM exec: (rke2|containerd):/.test(event)) owners.set(pid, 'cluster')
    return event || !pid || pid === '0' ? [] : { seconds: Number(seconds), owner: ownerOf(pid), program }
  })
}

/** Percent of all cores between two times, the largest first: of `all`, of each owner, and of its programs. */
export function sharesOf(samples: Sample[], from: number, until: number): Record<string, number> {
  const counts = new Map<string, number>()
  for (const { owner, program } of samples.filter(({ seconds }) => seconds >= from && seconds < until))
    for (const key of ['all', owner, `${owner}: ${program}`]) counts.set(key, (counts.get(key) ?? 0) + 1)
  const possible = ((until - from) * cpus().length) / PERIOD_SECONDS
  const shares = [...counts].map(([key, count]) => [key, Math.round((1000 * count) / possible) / 10] as const)
  return Object.fromEntries(shares.filter(([, share]) => share).toSorted((a, b) => b[1] - a[1]))
}
