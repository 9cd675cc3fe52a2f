import { deepStrictEqual } from 'node:assert'
import { join } from 'node:path'
import { nodeAnswer } from '../test/phases/recorded-machines.ts'
import { killedRun } from './crash.ts'
import { startProxy } from './proxy.ts'
import { startRecordedCloud } from './recorded-cloud.ts'
import { type Inputs, runAction } from './run-action.ts'

type Cloud = Awaited<ReturnType<typeof startRecordedCloud>>
type Run = readonly [action: string, inputs: Inputs]

const DEMO = { 'cluster-name': 'demo', timeout: '2m' }
const COPY = { 'cluster-name': 'copy', timeout: '2m' }
const CHECKS = { checks: 'connectivity', 'api-access': 'none' }

/** The run that is killed, what must exist before it, and the ways to go on, which take turns. */
function seriesOf({ inputs }: Cloud) {
  const up: Run = ['cluster', { ...inputs, ...DEMO, ...CHECKS, servers: 1, agents: 1 }]
  const save: Run = ['save', { ...DEMO, as: 'shop' }]
  // biome-ignore lint/suspicious/noThenProperty: an input
  const saveAndDelete: Run = ['save', { ...save[1], then: 'delete' }]
  const copy: Run = ['cluster', { ...COPY, ...CHECKS, from: 'shop' }]
  const down: Run = ['teardown', COPY]
  return {
    save: { once: [up], each: [], killed: save, next: [[save], [up]] },
    delete: { once: [], each: [up], killed: saveAndDelete, next: [[saveAndDelete]] },
    copy: { once: [up, save], each: [], killed: copy, next: [[copy, down], [down]] },
  }
}

/** All but saves: the resources with their tags, and the state of each machine and its RKE2. */
async function stateOf({ listResources, world, machines }: Cloud) {
  return (await listResources())
    .filter(({ tags }) => !tags['rke2-action:saved'])
    .map(({ id, tags }) => ({
      id,
      tags,
      state: world.instances.get(id)?.state,
      rke2: machines.started.has(id),
    }))
}

/** Ids of saves that lack one of their two images, two snapshots and two parameters. */
async function halfSaves({ listResources }: Cloud): Promise<string[]> {
  const ids = (await listResources()).flatMap(({ tags }) => tags['rke2-action:saved'] ?? [])
  return ids.filter((id) => ids.filter((one) => one === id).length !== 6)
}

/**
 * Kills a run when AWS has carried out one of its calls, for one call after another, all in the same account.
 * @returns the number of cases, and the first one after which the account was not as before
 */
export async function killSeries(
  dist: string,
  name: keyof ReturnType<typeof seriesOf>,
  wanted: (operation: string, call: number) => boolean,
) {
  const cloud = await startRecordedCloud({ speed: 150 })
  // Recorded machines count those of all clusters as their peers.
  const peers = { started: new Set(['server', 'agent']), ran: [], answers: {} }
  cloud.machines.answers['check-node'] = (command) => nodeAnswer(peers, command)
  const { once, each, killed, next } = seriesOf(cloud)[name]
  const runAll = async (runs: readonly Run[] = [], { endpoint } = { endpoint: cloud.endpoint }) => {
    for (const [action, inputs] of runs)
      await runAction(join(dist, action, 'index.js'), { ...cloud, endpoint }, inputs)
  }
  const calls: string[] = []
  const proxy = await startProxy(cloud.endpoint, { before: ({ operation }) => calls.push(operation) > 0 })
  let cases = 0
  try {
    await runAll(once)
    const before = await stateOf(cloud)
    await runAll(each)
    await runAll([killed], proxy)
    await runAll(next.at(-1))
    for (const call of calls.flatMap((operation, at) => (wanted(operation, at + 1) ? at + 1 : []))) {
      await runAll(each)
      const operation = await killedRun(join(dist, killed[0], 'index.js'), cloud, killed[1], {
        call,
        when: 'after',
      })
      console.error(`${name}: killed after call ${call} of ${calls.length}, ${operation || '(ended before)'}`)
      await runAll(next[cases++ % next.length])
      deepStrictEqual([await stateOf(cloud), await halfSaves(cloud)], [before, []])
    }
    return { cases, failure: undefined }
  } catch (error) {
    return { cases, failure: String(error) }
  } finally {
    await proxy.stop()
    await cloud.stop()
  }
}
