import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { AwsFault } from '../local-cloud/src/simulated-aws/wire/service.ts'
import { dockerFiles, imageOf, writeArchive } from '../test/features/container-images/make-archive.ts'
import {
  documentedCalls,
  LINES,
  operationsOf,
  playUntil,
  refusalOf,
  warningsOf,
} from '../test/operations/aws-calls.ts'
import { CRASH } from '../test/sequences/invariants/work-done.ts'
import type { Result } from '../test/simulator/play.ts'
import { formatResources, startRealCloud } from './bench-cloud.ts'
import { startAction } from './measure-action.ts'

/** What was refused, and what went wrong; nothing if the requirement holds. */
export interface Trial {
  readonly name: string
  readonly faults: readonly string[]
}

const MESSAGE = refusalOf('').message

function report(name: string, checks: Readonly<Record<string, boolean>>, output: string): Trial {
  const faults = Object.keys(checks).filter((fault) => checks[fault])
  console.error(faults.length ? `✗ ${name}: ${faults.join(', ')}\n${output.slice(-1500)}` : `✓ ${name}`)
  return { name, faults }
}

const namesCause = ({ text, exitCode }: Result) => {
  const last = text.trim().split('\n').at(-1) ?? ''
  // A failed verification has its causes in the findings.
  return (exitCode === 3 ? text : last).includes(MESSAGE) && !CRASH.test(last)
}

/** Refuses every request of one call after another, on fake machines. */
export async function refuseEachCall(): Promise<Trial[]> {
  const trials: Trial[] = []
  for (const { call, command, isEssential, isSilent } of documentedCalls().filter(
    (one) => !one.needsTunnel,
  )) {
    const { run, world, leftovers } = await playUntil(command)
    world.faults.inject(refusalOf(call))
    const result = await run(LINES[command])
    const warnings = warningsOf(result).filter((one) => one.includes(MESSAGE))
    const checks = isEssential
      ? { 'it has succeeded': result.exitCode === 0, 'no cause': !namesCause(result) }
      : {
          'it has failed': result.exitCode !== 0,
          'not verified': command === 'up' && result.outputs['verdict'] !== 'pass',
          [`${warnings.length} warnings`]: warnings.length !== (isSilent ? 0 : 1),
        }
    const left = await leftovers()
    trials.push(report(`${command} ${call}`, { ...checks, [`left ${left}`]: left.length > 0 }, result.text))
  }
  return trials
}

/** Refuses one request of `up` after another, except those to S3. */
export async function refuseEachRequest(): Promise<Trial[]> {
  const trials: Trial[] = []
  const requests = operationsOf(await (await playUntil('up')).run(LINES.up))
  for (const [at, operation] of requests.entries()) {
    const nth = requests.slice(0, at + 1).filter((one) => one === operation).length
    const { run, account, leftovers } = await playUntil('up')
    const service = Object.values(account.handlers).findLast((handlers) => operation in handlers)
    if (!service) continue
    const handle = service[operation]
    let count = 0
    service[operation] = (input, call) => {
      // Machines have no key here.
      if (call.accessKeyId && ++count === nth) throw new AwsFault('NeverSeenBefore', MESSAGE)
      return handle(input, call)
    }
    // Fake machines have no sessions. A pending fault also sends each request over the wire, and only once.
    account.world.faults.inject(refusalOf('StartSession'))
    const result = await run(LINES.up)
    service[operation] = handle
    const left = await leftovers()
    const checks = {
      'no cause': result.exitCode !== 0 && !namesCause(result),
      'not verified': result.exitCode === 0 && result.outputs['verdict'] !== 'pass',
      [`left ${left}`]: left.length > 0,
    }
    trials.push(report(`${operation} ${nth}: exit code ${result.exitCode}`, checks, result.text))
  }
  return trials
}

/** What leads to the tunnel, and each guess about a bucket, on one sandbox. */
export async function refuseOnSandboxes(dist: string): Promise<Trial[]> {
  const calls = documentedCalls().filter(({ command, needsTunnel }) => command === 'up' && needsTunnel)
  const faults = [
    ...[...calls.map(({ call }) => call), 'GetObject'].map(refusalOf),
    { name: 'bucket-without-tags' },
    { name: 'https-check-fails', count: 2 },
  ]
  const directory = mkdtempSync(join(tmpdir(), 'rke2-action-bench-'))
  const image = imageOf(['app'], process.arch === 'x64' ? 'amd64' : process.arch)
  const images = writeArchive(join(directory, 'shop.tar'), dockerFiles({ 'shop:pr': image }))
  const trials: Trial[] = []
  try {
    for (const fault of faults) trials.push(await upAndDown(dist, fault, images))
  } finally {
    rmSync(directory, { recursive: true, force: true })
  }
  return trials
}

async function upAndDown(dist: string, fault: { name: string }, images: string): Promise<Trial> {
  const cloud = await startRealCloud(dist, ['--fault', JSON.stringify(fault)])
  const run = (action: string, inputs = {}) =>
    startAction(join(dist, action, 'index.js'), cloud, { 'cluster-name': 'bench', ...inputs }).ended
  try {
    const inputs = { servers: 1, agents: 0, checks: 'etcd,api,balancer', 'api-access': 'none', images }
    const { code, lines } = await run('cluster', { ...cloud.inputs, ttl: '4h', ...inputs })
    await fetch(`${cloud.endpoint}/_local-cloud/faults`, { method: 'DELETE' })
    await run('teardown')
    const left = formatResources(await cloud.listResources())
    const checks = {
      'it has failed': code !== 0,
      'the image is missing': !lines.some((line) => line.includes('is on 1 node')),
      'not one warning': lines.filter((line) => /^::warning.*Cause, in/.test(line)).length !== 1,
      [`left ${left}`]: left !== '',
    }
    return report(`sandbox ${fault.name}`, checks, lines.join('\n'))
  } finally {
    await cloud.stop()
  }
}
