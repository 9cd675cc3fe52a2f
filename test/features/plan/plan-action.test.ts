import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, expect, test } from '@jest/globals'
import { provisionNodes } from '../../../src/actions/provision-nodes/definition.ts'
import { plan } from '../../../src/features/plan/definition.ts'
import { readInputs } from '../../../src/runtime/inputs.ts'
import { stepIo } from '../../operations/step-io.ts'
import { fakeCluster } from '../../simulator/fake-cluster.ts'

const directories: string[] = []
afterEach(async () => {
  for (const directory of directories.splice(0)) await rm(directory, { recursive: true })
})

const env = {
  AWS_REGION: 'eu-west-1',
  'INPUT_CLUSTER-NAME': 'pr-42',
  INPUT_SERVERS: '1',
  INPUT_AGENTS: '0',
  INPUT_TTL: '4h',
  'INPUT_RKE2-VERSION': 'v1.35.4+rke2r1',
  'INPUT_ARTIFACT-URL': 'https://mirror.internal/rke2',
}

/** The ActionIo of a step, and what it writes. */
async function step() {
  const tempDirectory = await mkdtemp(join(tmpdir(), 'rke2-plan-'))
  directories.push(tempDirectory)
  const made = stepIo()
  return { ...made, io: { ...made.io, env, tempDirectory, hasPostStep: false } }
}

test('a plan writes its file, outputs and summary; a quota that would be exceeded is a warning', async () => {
  const { world } = await fakeCluster()
  world.quotas.set('L-1216C47A', 1)
  const { io, outputs, lines, summaries } = await step()
  await plan.run(readInputs(plan.inputs, env), io)
  const written = JSON.parse(await readFile(outputs['plan-path'] ?? '', 'utf8'))
  expect(written).toMatchObject({ version: 1, cluster: 'pr-42', exists: false })
  // A t3.large at 0.12, 30 GB at 0.1 a month, a balancer at 0.03 and a public address at 0.005 for four hours: the local cloud's figures.
  expect(outputs).toMatchObject({ changes: '13', 'cost-estimate-usd': '0.64' })
  expect(JSON.parse(outputs['obstacles'] ?? '')).toEqual([
    expect.stringContaining('0 of 1 are in use and 2 more'),
  ])
  expect(lines.filter((line) => line.startsWith('warning'))).toEqual([
    expect.stringContaining('vCPUs'),
    expect.stringContaining('boundary'),
  ])
  expect(summaries).toEqual([
    expect.stringMatching(/this would fail for pr-42: 1 problem[\s\S]*- ❌ vCPUs of running on-demand/),
  ])
})

test('a run reports the same cost, or an empty one with the reason when prices can’t be read', async () => {
  const { world } = await fakeCluster()
  const first = await step()
  await provisionNodes.run(readInputs(provisionNodes.inputs, env), first.io)
  expect(first.outputs['cost-estimate-usd']).toBe('0.64')
  world.faults.inject({ name: 'throttle:GetProducts', count: 100 })
  const second = await step()
  await provisionNodes.run(readInputs(provisionNodes.inputs, env), second.io)
  expect(second.outputs['cost-estimate-usd']).toBe('')
  expect(second.lines.join('\n')).toMatch(
    /no cost estimate: AWS’s price list cannot be read: GetProducts failed with Throttling.*: Rate exceeded/,
  )
})
