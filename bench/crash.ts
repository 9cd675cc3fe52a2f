import { join } from 'node:path'
import { type BenchCloud, formatResources } from './bench-cloud.ts'
import { type ProxiedCall, startProxy, type Watch } from './proxy.ts'
import { type Ended, type Inputs, lastLines, startAction } from './run-action.ts'

export interface Bench {
  /** The directory `dist`. */
  dist: string
  /** Starts a separate cloud for each case. */
  start(): Promise<BenchCloud>
}

export interface CrashCase {
  /** Number of the call, from 1. */
  call: number
  /** Before AWS receives the call, or after it was executed but before its response arrives. */
  when: 'before' | 'after'
}

export interface CrashOutcome extends CrashCase {
  /** `RunInstances`; empty if the run made fewer calls. */
  operation: string
  /** Undefined if the case succeeded. */
  failure: string | undefined
}

const CLUSTER = { 'cluster-name': 'crash' }
const SIZE = { servers: 3, agents: 3 }
// Longer than any wait with recorded machines, so that a hanging run fails.
const TIMEOUT = { timeout: '3m' }

export const chainInputs = (cloud: BenchCloud): Inputs => ({
  ...CLUSTER,
  ...SIZE,
  ...TIMEOUT,
  ...cloud.inputs,
})

/** The operations of a complete run, in their order. @throws Error if the run fails */
export async function callsOfChain({ dist, start }: Bench): Promise<string[]> {
  const seen: string[] = []
  const cloud = await start()
  const note = ({ operation }: ProxiedCall) => seen.push(operation) > 0
  const proxy = await startProxy(cloud.endpoint, { before: note })
  try {
    const account = { ...cloud, endpoint: proxy.endpoint }
    const ended = await startAction(join(dist, 'cluster/index.js'), account, chainInputs(cloud)).ended
    const failure = failureOf('the run', ended)
    if (failure) throw new Error(failure)
    return seen
  } finally {
    await proxy.stop()
    await cloud.stop()
  }
}

/**
 * Kills the root action at one call. Then another run must complete the cluster, and a teardown must delete everything. Both only
 * get the cluster's name.
 */
export async function crashAt({ dist, start }: Bench, one: CrashCase): Promise<CrashOutcome> {
  const cloud = await start()
  try {
    const operation = await killedRun(join(dist, 'cluster/index.js'), cloud, chainInputs(cloud), one)
    const again = await startAction(join(dist, 'cluster/index.js'), cloud, chainInputs(cloud)).ended
    const failures = [failureOf('the run after it', again)]
    failures.push(await checkTeardown(dist, cloud))
    return { ...one, operation, failure: failures.filter(Boolean).join('\n') || undefined }
  } finally {
    await cloud.stop()
  }
}

/** @returns the operation at which it was killed */
export async function killedRun(
  file: string,
  cloud: BenchCloud,
  inputs: Inputs,
  { call, when }: CrashCase,
): Promise<string> {
  let operation = ''
  const kill = (seen: ProxiedCall): boolean => {
    if (seen.number !== call) return true
    operation = seen.operation
    action.child.kill('SIGKILL')
    return false
  }
  const watch: Watch = { [when]: kill }
  const proxy = await startProxy(cloud.endpoint, watch)
  const action = startAction(file, { ...cloud, endpoint: proxy.endpoint }, inputs)
  await action.ended
  await proxy.stop()
  return operation
}

/** A successful run has verified the cluster and written a kubeconfig. */
const failureOf = (what: string, ended: Ended): string | undefined =>
  ended.code === 0 && ended.outputs['verdict'] === 'pass' && ended.outputs['kubeconfig-path']
    ? undefined
    : `${what} ended with ${ended.code}, verdict ${ended.outputs['verdict']}:\n${lastLines(ended)}`

/** Runs teardown. @returns its error or the leftovers, if any */
export async function checkTeardown(dist: string, cloud: BenchCloud): Promise<string | undefined> {
  const inputs = { ...CLUSTER, ...TIMEOUT }
  const ended = await startAction(join(dist, 'teardown/index.js'), cloud, inputs).ended
  const left = formatResources(await cloud.listResources())
  if (ended.code === 0 && !left) return undefined
  return `teardown ended with ${ended.code}:\n${lastLines(ended)}\nleft: ${left || 'nothing'}`
}
