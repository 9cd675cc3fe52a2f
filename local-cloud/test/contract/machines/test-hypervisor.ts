import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer, type RequestListener, request } from 'node:http'
import { join } from 'node:path'
import { json } from 'node:stream/consumers'
import { build } from 'esbuild'
import { target, textLoaders } from '../../../../bin/build/esbuild-options.ts'
import { startTimeOf } from '../../../../src/runtime/start-time.ts'
import { hostResourcesCommand, planHostResources } from '../../../src/host/launcher/host-resources.ts'
import { childOf } from '../../../src/machines/processes.ts'
import { eventually } from '../eventually.ts'

const HOST_RESOURCES = 'local-cloud/src/host/launcher/scripts/host-resources.sh'

interface CommandResult {
  code: number | null
  stdout: string
  stderr: string
}

/** The hypervisor in its own namespaces, without AWS's services. Needs root. */
export interface TestHypervisor {
  call<T = unknown>(name: string, ...args: unknown[]): Promise<T>
  /** Runs a bash script in a machine. */
  run(instanceId: string, script: string): Promise<CommandResult>
  /** Repeats a script until it succeeds. */
  until(instanceId: string, script: string): Promise<void>
  directory: string
  close(): Promise<void>
}

const banner = {
  js: "import { createRequire } from 'node:module'; const require = createRequire(import.meta.url);",
}

/** Bundles programs as the build does. */
export async function bundlePrograms(directory: string, entryPoints: Record<string, string>): Promise<void> {
  await build({
    entryPoints,
    banner,
    bundle: true,
    platform: 'node',
    format: 'esm',
    target,
    outdir: directory,
    loader: textLoaders,
    logLevel: 'error',
    mainFields: ['module', 'main'],
  })
  writeFileSync(join(directory, 'package.json'), '{"type":"module"}')
}

/**
 * `aws` handles requests of machines to 169.254.169.251. With `containers`, machines can run containers;
 * `realAgent` is a directory with an SSM agent's programs to run instead of the stand-in, `site` one to lay over /usr of machines outside EC2,
 * and `hostUsr` one that the cloud, and nobody else, sees in the host's /usr.
 * A file that asks for `containers` must call lockHostResources.
 */
export async function startTestHypervisor(
  aws: RequestListener = (_, response) => response.end('aws\n'),
  { containers = false, realAgent = '', site = '', hostUsr = '', speed = 20 } = {},
): Promise<TestHypervisor> {
  const hostResources = containers
    ? planHostResources(`test-hypervisor-cloud-${process.pid}-${startTimeOf(process.pid)}`)
    : undefined
  const directory = mkdtempSync('/tmp/test-hypervisor-')
  mkdirSync(join(directory, 'store'))
  await bundlePrograms(directory, {
    hypervisor: 'local-cloud/test/contract/machines/test-hypervisor-program.ts',
    agent: 'local-cloud/src/machines/agent/main.ts',
  })
  const launcher = createServer(aws).listen(join(directory, 'aws.sock'))
  const [program = '', ...before] = hostResources ? hostResourcesCommand(HOST_RESOURCES, hostResources) : []
  const child = spawn(
    program || 'unshare',
    [
      ...(hostResources ? [...before, 'unshare'] : []),
      ...['--mount', '--net', '--pid', '--ipc', '--fork', '--kill-child', '--mount-proc', 'bash', '-c'],
      '[ -z "$3" ] || mount -t overlay -o "lowerdir=$3:/usr" usr /usr; mount -t tmpfs store "$1/store"; "$0" "$1/hypervisor.js" "$1" "$1/agent.js" "$2" & wait -n',
      ...[process.execPath, directory, JSON.stringify({ hostResources, realAgent, site, speed }), hostUsr],
    ],
    { stdio: ['ignore', 'pipe', 'inherit'] },
  )
  await once(child.stdout, 'data')
  const call = async <T>(name: string, ...args: unknown[]): Promise<T> => {
    const { value, error } = await sendRequest(join(directory, 'hypervisor.sock'), { name, args })
    if (error !== undefined) throw new Error(error)
    return value as T
  }
  const run = (instanceId: string, script: string) => call<CommandResult>('run', instanceId, script)
  return {
    call,
    run,
    until: (instanceId, script) =>
      eventually(async () => (await run(instanceId, script)).code === 0 || script),
    directory,
    async close() {
      const exited = once(child, 'exit')
      // host-resources.sh outlives its child and restores the host.
      const unshare = hostResources ? childOf(child.pid ?? 0) : child.pid
      if (unshare !== undefined) process.kill(unshare, 'SIGKILL')
      await exited
      launcher.closeAllConnections()
      launcher.close()
      rmSync(directory, { recursive: true, force: true })
    },
  }
}

function sendRequest(socketPath: string, body: object): Promise<{ value?: unknown; error?: string }> {
  return new Promise((resolve, reject) => {
    const call = request({ socketPath, method: 'POST' }, (response) => {
      json(response).then((answer) => resolve(answer as { value?: unknown; error?: string }), reject)
    })
    call.on('error', reject).end(JSON.stringify(body))
  })
}

/** A machine for a test: `machineSpec(3)` is i-3 at 172.31.3.10. */
export const machineSpec = (number: number, userData?: string) => ({
  instanceId: `i-${number}`,
  privateIp: `172.31.${number}.10`,
  hostname: `ip-172-31-${number}-10`,
  userData,
})
