import { text } from 'node:stream/consumers'
import { runResponder } from './answer-health.ts'
import { runPlugin } from './cni-plugin.ts'
import { queryAgent } from './command-socket.ts'
import { buildConfig } from './config-map.ts'
import { runAgent } from './run-agent.ts'
import { runOperator } from './run-operator.ts'
import { accountClient } from './service-account.ts'

/** The programs in our Cilium image, by the names that RKE2's chart, containerd and node scripts use. */
const programs: Readonly<Record<string, (name: string, args: readonly string[]) => Promise<number>>> = {
  'cilium-agent': runAgent,
  'cilium-operator-generic': runOperator,
  'cilium-health-responder': runResponder,
  'cilium-dbg': debug,
  cilium: debug,
  'cilium-health': queryAndPrint,
  hubble: queryAndPrint,
  'cilium-cni': runCniPlugin,
  loopback: runCniPlugin,
}

/** @returns the exit code */
export async function runProgram([name = '', ...args]: readonly string[]): Promise<number> {
  const program = programs[name]
  try {
    if (program) return await program(name, args)
    throw new Error(`the local cloud's Cilium has no program ${name}`)
  } catch (error) {
    process.stderr.write(`level=fatal msg=${JSON.stringify((error as Error).message)}\n`)
    return 1
  }
}

function debug(name: string, args: readonly string[]): Promise<number> {
  return args[0] === 'build-config' ? writeConfig() : queryAndPrint(name, args)
}

async function writeConfig(): Promise<number> {
  await buildConfig(accountClient(), process.env['CILIUM_K8S_NAMESPACE'] ?? 'kube-system')
  return 0
}

async function queryAndPrint(name: string, args: readonly string[]): Promise<number> {
  const { exitCode, output } = await queryAgent([name, ...args])
  process[exitCode === 0 ? 'stdout' : 'stderr'].write(output)
  return exitCode
}

async function runCniPlugin(name: string): Promise<number> {
  const { output, exitCode } = await runPlugin(name, process.env, await text(process.stdin))
  process.stdout.write(output)
  return exitCode
}
