import type { ChildProcess, ChildProcessWithoutNullStreams } from 'node:child_process'
import * as z from 'zod'
import { UserError } from '../src/runtime/errors.ts'
import { mode } from './src/host/releases/mode.ts'
import headscaleScript from './src/host/tools/tailnet/start-headscale.sh'
import { terminalOfProcess } from './src/host/tools/terminal.ts'

// The entry point for other code: starts the local cloud and reads its ready line. `src` may import nothing else of the local cloud.

export { assertLinux } from './src/host/launcher/assert-linux.ts'
export { hostResidue } from './src/host/launcher/host-residue.ts'
export { describeCleanup, hostSettings, readHostSettings } from './src/host/launcher/host-settings.ts'
export { asRootHint, shellWords } from './src/host/launcher/root-hint.ts'
export { DISK_BASE, defaultBase, makeStateDirectory } from './src/host/launcher/state-directory.ts'
export type { Mode } from './src/host/releases/mode.ts'
export { controlPlaneChoice } from './src/host/tools/kubernetes/control-plane-choice.ts'

const readyLine = z.object({
  endpoint: z.url(),
  region: z.string(),
  channelUrl: z.url(),
  artifactUrl: z.url(),
  /** A sentence that says which parts of RKE2 and Cilium are real. */
  parts: z.string(),
  rke2: mode,
  /** Whether clusters can run Hubble's relay and UI: a simulated Cilium beside a real RKE2 has neither. */
  hasHubble: z.boolean(),
  /** Whether new machines share one installation of RKE2. */
  isPreinstalled: z.boolean(),
  accessKeyId: z.string(),
  secretAccessKey: z.string(),
  /** Which control plane runs, and how to switch to the other one. */
  controlPlane: z.string(),
  /** Path of a kubectl whose version matches the clusters. */
  kubectl: z.string(),
  pid: z.int(),
})

/** What `index.js start` prints once the APIs answer. */
export type Ready = z.output<typeof readyLine>

/** Parses the ready line; returns undefined for any other line of output. */
export function parseReady(line: string): Ready | undefined {
  if (!line.startsWith('{')) return undefined
  try {
    return readyLine.safeParse(JSON.parse(line)).data
  } catch {
    return undefined
  }
}

/** Environment variables for the AWS SDKs. The key is valid in this local cloud only, so it is not a secret. */
export const environmentOf = (ready: Ready): Record<string, string> => ({
  AWS_ENDPOINT_URL: ready.endpoint,
  AWS_REGION: ready.region,
  AWS_ACCESS_KEY_ID: ready.accessKeyId,
  AWS_SECRET_ACCESS_KEY: ready.secretAccessKey,
})

/** Options as flags of `index.js start`: `{ 'ssm-agent': '/opt' }` is `--ssm-agent /opt`. Undefined and false options are left out. */
export const startFlags = (
  options: Readonly<Record<string, string | number | boolean | undefined>>,
): string[] =>
  Object.entries(options)
    .filter(([, value]) => value !== undefined && value !== false)
    .flatMap(([name, value]) => (value === true ? [`--${name}`] : [`--${name}`, String(value)]))

async function askSite(endpoint: string, request: object): Promise<unknown> {
  const answer = await fetch(`${endpoint}/_local-cloud/site`, {
    method: 'POST',
    body: JSON.stringify(request),
  })
  if (!answer.ok) throw new UserError(`the local cloud's site: ${await answer.text()}`)
  return answer.json()
}

/** Installs or reinstalls a machine outside EC2. The first one is 192.168.10.11. */
export const installMachine = async (
  endpoint: string,
  options: { machine: number; hostname?: string },
): Promise<void> => void (await askSite(endpoint, options))

const ran = z.object({ code: z.int(), output: z.string() })

/** What a person does on such a machine: logs in and runs a script as root. */
export const runOnMachine = async (
  endpoint: string,
  options: { machine: number; script: string },
): Promise<z.output<typeof ran>> => ran.parse(await askSite(endpoint, options))

/** A machine of the site that no cluster uses. */
const CONTROL_MACHINE = 100

/** Starts Headscale on a machine of its own. @returns nothing when the site has a plain tunnel, which needs no control server */
export async function startHeadscale(endpoint: string): Promise<{ url: string; key: string } | undefined> {
  await installMachine(endpoint, { machine: CONTROL_MACHINE, hostname: 'headscale' })
  const { code, output } = await runOnMachine(endpoint, { machine: CONTROL_MACHINE, script: headscaleScript })
  if (code) throw new UserError(`Headscale did not start:\n${output}`)
  const [, url, key] = /^(http\S+) (\S+)$/m.exec(output) ?? []
  return url && key ? { url, key } : undefined
}

const launcherFailure = z.object({ message: z.string(), hint: z.string().optional() })

export interface LocalCloud {
  ready: Ready
  /** Resolves with an error that holds the last lines of output when the process exits unexpectedly. */
  died: Promise<UserError>
  /** Stops the local cloud and deletes its processes, namespaces, mounts and files. */
  stop(): Promise<void>
}

/**
 * Starts the local cloud as a child process. It stops at the end of its standard input, so it can't outlive this process.
 * @param program path of dist/local-cloud/index.js
 * @param onLine is called with each line of output until the cloud is ready; the first set-up may take minutes
 * @throws UserError when it fails to start: its own error, or its last lines of output
 */
export async function startLocalCloud(
  program: string,
  flags: readonly string[],
  onLine?: (line: string) => void,
): Promise<LocalCloud> {
  // Loaded here: every action loads this file, few start processes.
  const [{ spawn }, { createInterface }] = await Promise.all([
    import('node:child_process'),
    import('node:readline'),
  ])
  // sudo can ask for a password only in the terminal's session.
  const sharesTerminal = process.getuid?.() !== 0 && terminalOfProcess() !== 'none'
  const own = startFlags({ 'stop-with-stdin': true, 'shares-terminal': sharesTerminal })
  const child = spawn(process.execPath, [program, 'start', ...own, ...flags], {
    detached: !sharesTerminal,
    stdio: ['pipe', 'pipe', 'pipe', 'ipc'],
  }) as ChildProcessWithoutNullStreams
  const printed: string[] = []
  let isReady = false
  createInterface({ input: child.stderr }).on('line', (line) => {
    if (onLine && !isReady) onLine(line)
    else printed.push(line)
  })
  let failure: z.output<typeof launcherFailure> | undefined
  child.on('message', (message) => (failure = launcherFailure.safeParse(message).data))
  const lastLines = (code: number | null) =>
    [`(${code === null ? 'killed by a signal' : `exit code ${code}`})`, ...printed.slice(-15)].join('\n')
  let stopping = false
  const died = new Promise<UserError>((resolve) => {
    child.on('exit', (code) => {
      if (!stopping) resolve(new UserError(`the local cloud exited unexpectedly ${lastLines(code)}`))
    })
  })
  const stop = () => {
    stopping = true
    return terminate(child)
  }
  return await new Promise((resolve, reject) => {
    createInterface({ input: child.stdout }).on('line', (line) => {
      const ready = parseReady(line)
      isReady ||= ready !== undefined
      if (ready) resolve({ ready, died, stop })
      else printed.push(line)
    })
    child.on('close', (code) => {
      if (failure) reject(new UserError([...printed.slice(-15), failure.message].join('\n'), failure))
      else reject(new UserError(`the local cloud failed to start ${lastLines(code)}`))
    })
  })
}

function terminate(child: ChildProcess): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null) return Promise.resolve()
  return new Promise((resolve) => {
    child.once('exit', () => resolve())
    child.kill('SIGTERM')
  })
}
