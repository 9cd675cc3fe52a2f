import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { startJob as openJob } from '../test/e2e/job.ts'
import { startAction as start } from '../test/run-action.ts'

/** The endpoint of AWS's APIs, and credentials for it. */
export interface Account {
  endpoint: string
  accessKeyId: string
  secretAccessKey: string
}

export interface Ended {
  code: number
  lines: string[]
  outputs: Record<string, string>
  seconds: number
  /** In MiB; NaN if the process was killed. */
  rss: number
}

export type Inputs = Readonly<Record<string, string | number>>

// Prints the peak memory at the end of the process. Later /proc no longer has it, and getrusage would include the parent's memory at the fork.
const TELL =
  "--import=data:text/javascript,import{readFileSync}from'node:fs';process.on('exit',()=>process._rawDebug('maxRSS',parseInt(readFileSync('/proc/self/status','utf8').split('VmHWM:')[1])))"

const environmentOf = ({ endpoint, accessKeyId, secretAccessKey }: Account) => ({
  AWS_ENDPOINT_URL: endpoint,
  AWS_REGION: 'eu-west-1',
  AWS_ACCESS_KEY_ID: accessKeyId,
  AWS_SECRET_ACCESS_KEY: secretAccessKey,
})

const asText = (inputs: Inputs) =>
  Object.fromEntries(Object.entries(inputs).map(([name, value]) => [name, String(value)]))

/** Starts an action in its own directory, and measures its time and memory. @param file `dist/<name>/index.js` */
export function startAction(file: string, account: Account, inputs: Inputs) {
  const directory = mkdtempSync(join(tmpdir(), 'rke2-action-bench-'))
  const lines: string[] = []
  const started = performance.now()
  const env = { ...environmentOf(account), NODE_OPTIONS: TELL }
  const action = start({ file, inputs: asText(inputs), env, directory, onLine: (line) => lines.push(line) })
  const ended = action.ended.then(({ exitCode: code, outputs }): Ended => {
    rmSync(directory, { recursive: true, force: true })
    const rss = Number(lines.find((line) => line.startsWith('maxRSS'))?.split(' ')[1]) / 1024
    return { code, lines, outputs, rss, seconds: (performance.now() - started) / 1000 }
  })
  return { child: action.child, ended }
}

export type Job = Awaited<ReturnType<typeof startJob>>

/** A job whose first step has created a cluster. Its `end` runs the post step. @throws Error with the log if a step fails */
export async function startJob(dist: string, account: Account, inputs: Inputs) {
  const job = openJob(environmentOf(account), [], dist)
  const step = await job.uses('cluster', asText(inputs))
  const stepEndedAt = performance.now()
  async function end(): Promise<void> {
    const failed = [step, ...(await job.post())].find(({ exitCode }) => exitCode !== 0)
    await job.end()
    if (failed) throw new Error(failed.log)
  }
  if (step.exitCode !== 0) await end()
  // Its own home directory, since kubectl has a cache there.
  const env: Record<string, string> = { PATH: process.env['PATH'] ?? '', HOME: job.directory, ...job.env }
  return { env, stepEndedAt, end }
}

/** @throws Error with the last lines of the log if the action fails */
export async function runAction(file: string, account: Account, inputs: Inputs): Promise<Ended> {
  const ended = await startAction(file, account, inputs).ended
  if (ended.code !== 0) throw new Error(`${file} ended with ${ended.code}:\n${lastLines(ended)}`)
  return ended
}

export const lastLines = ({ lines }: Ended, most = 20): string => lines.slice(-most).join('\n')
