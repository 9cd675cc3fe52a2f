import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import * as fc from 'fast-check'
import type { SeenMachine } from '../simulator/observe.ts'
import { isChange, type Play, play, type Result } from '../simulator/play.ts'
import type { Program } from '../simulator/process/load-program.ts'

// A cluster lives in a config file. Random merges edit it, and the same `up` follows each. Some runs are interrupted, and some machines lost.

/** For each key, its default as machines show it, and the values that merges give. */
const KEYS = {
  servers: [3, 3, 5],
  agents: [3, 1, 2, 4],
  'server-instance-type': ['t3.large', 'm7i.large'],
  'agent-instance-type': ['t3.large', 'm7i.large', 'm6i.xlarge'],
  'volume-size': [30, 40],
  'agent-labels': ['', 'team=web', 'team=data'],
  'server-labels': ['', 'team=ops'],
  tags: ['', 'team=shop', 'team=pay'],
  'rke2-config': ['', 'debug: true', 'kubelet-arg: [max-pods=200]'],
  registries: ['', 'mirrors: {docker.io: {endpoint: [https://mirror.example]}}'],
  'allowed-cidrs': ['', '203.0.113.0/24'],
  'rke2-version': ['', 'v1.36'],
} as const

type File = Record<string, unknown>

const edit = fc.oneof(
  ...Object.entries(KEYS).map(([key, [, ...values]]) =>
    fc.tuple(fc.constant(key), fc.constantFrom(...values, undefined)),
  ),
)
const merge = fc.record({
  edits: fc.array(edit, { minLength: 1, maxLength: 3 }),
  interrupt: fc.option(
    fc.record({ signal: fc.constantFrom('SIGINT', 'SIGKILL'), at: fc.integer({ min: 1, max: 60 }) }),
    { freq: 2, nil: undefined },
  ),
  /** The index of a machine that is lost before. */
  lose: fc.oneof({ weight: 7, arbitrary: fc.constant(undefined) }, { weight: 1, arbitrary: fc.nat(4) }),
})
const merges = fc.array(merge, { minLength: 3, maxLength: 5 })

/** What machines and security groups show of each key. */
function shownBy({ machines, world, account }: Play): Record<string, unknown[]> {
  const all = machines()
  const of = (role: string) => all.filter((machine) => machine.role === role)
  const [{ nodes }] = Object.values(account.fleet.datastores)
  const labels = ({ node }: SeenMachine) =>
    nodes[node].labels.filter((label) => label.startsWith('team=')).join()
  const config = ({ config: { debug, 'kubelet-arg': args } }: SeenMachine) =>
    [debug && 'debug: true', String(args).includes('max-pods') && 'kubelet-arg: [max-pods=200]']
      .filter(Boolean)
      .join()
  const ranges = [...world.securityGroups.values()].flatMap(({ rules }) => rules.map(({ peer }) => peer.cidr))
  return {
    servers: [of('server').length, ...of('server').map(({ members }) => members.length)],
    agents: [of('agent').length],
    'server-instance-type': of('server').map(({ type }) => type),
    'agent-instance-type': of('agent').map(({ type }) => type),
    'volume-size': all.map(({ volumeSize }) => volumeSize),
    'agent-labels': of('agent').map(labels),
    'server-labels': of('server').map(labels),
    tags: all.map(({ tags }) => (tags['team'] ? `team=${tags['team']}` : '')),
    'rke2-config': all.map(config),
    'allowed-cidrs': [ranges.find((range) => range?.startsWith('203.')) ?? ''],
  }
}

/** It has taken the lease, which is a parameter. */
function* afterRefusal({ calls }: Result): Iterable<string> {
  if (calls.some((call) => isChange(call) && !call.includes('Parameter')))
    yield 'a refused run has changed something'
}

async function* afterRun(user: Play, file: File, line: string, result: Result): AsyncIterable<string> {
  if (result.exitCode === 0) yield* afterSuccess(user, file, line, result)
  else if (!result.interruptedAt) yield 'up has failed'
}

async function* afterSuccess(user: Play, file: File, line: string, result: Result): AsyncIterable<string> {
  for (const [key, values] of Object.entries(shownBy(user))) {
    const wanted = file[key] ?? KEYS[key][0]
    if (values.some((value) => value !== wanted)) yield `${key} is ${values.join(', ')}, not ${wanted}`
  }
  const versions = new Set(user.machines().map(({ version }) => version?.slice(0, 5)))
  if (file['rke2-version'] && (versions.size > 1 || !versions.has(file['rke2-version'])))
    yield `the versions are ${[...versions]}`
  if (user.machines().some(({ isReady, isCordoned }) => !isReady || isCordoned))
    yield 'a node is not ready, or cordoned'
  if (result.text.includes('pending: ')) yield 'something is pending'
  const restarted = result.scripts
    .filter(({ name }) => name === 'upgrade-rke2')
    .map(({ instanceId }) => instanceId)
  const staying = user.machines().map(({ instanceId }) => instanceId)
  if (new Set(restarted).size < restarted.length || restarted.some((id) => !staying.includes(id)))
    yield 'a node was disturbed twice'
  const plan = await user.run(`plan ${line} --json`)
  if (
    plan.outputs['changes'] !== '0' ||
    plan.outputs['obstacles'] !== '[]' ||
    plan.text.includes('new setting')
  )
    yield `the plan is not empty:\n${plan.text}`
}

/** Plays the merges of a seed. @returns what was done, and the rules that the first faulty step has broken */
export async function checkFileEdits(seed: number, program?: Program) {
  const [steps] = await fc.sample(merges, { seed, numRuns: 1, unbiased: true })
  const user = await play({ program, addsTtl: false, sendsChanges: false })
  const path = join(user.directory, 'shop.yaml')
  const line = `shop --config ${path}`
  let file: File = { agents: 2, protect: true, storage: 'none', 'rke2-version': 'v1.35' }
  const [transcript, violations]: string[][] = [[], []]

  async function up(next: File, interrupt?): Promise<void> {
    writeFileSync(path, JSON.stringify(next))
    const result = await user.run(`up ${line} --checks nodes --api-access none`, interrupt)
    transcript.push(
      `${JSON.stringify(next)}  # ${result.interruptedAt ? `${interrupt.signal} at ${result.interruptedAt}, ` : ''}exit ${result.exitCode}`,
    )
    const isRefused = !result.interruptedAt && result.text.includes('would remove machines')
    if (!isRefused) file = next
    for await (const violation of isRefused ? afterRefusal(result) : afterRun(user, file, line, result))
      violations.push(violation)
    if (violations.length) transcript.push(...result.text.split('\n').slice(-40))
    // Until the lease of a killed run has ended.
    await user.wait('10m')
  }

  await up(file)
  const [{ ca }] = user.machines()
  for (const { edits, interrupt, lose } of steps) {
    const lost = lose === undefined ? undefined : user.machines()[lose]?.name
    const isWhole = user.machines().every(({ isReady }) => isReady)
    if (lost && isWhole) transcript.push(`# ${lost} is lost`)
    if (lost && isWhole) await user.lose(lost)
    if (!violations.length) await up({ ...file, ...Object.fromEntries(edits) }, interrupt)
  }
  if (!violations.length) await up(file)
  if (user.machines().some((machine) => machine.hasData && machine.ca !== ca))
    violations.push('the data is that of another cluster')
  if (user.machines().some(({ endsAt }) => endsAt < Date.parse('9000-01-01')))
    violations.push('a machine has lost its protection')
  user.close()
  return { transcript, violations }
}
