import { expect, test } from '@jest/globals'
import { start } from '../../operations/running.ts'
import { AGENT_CRASH, failing } from '../../simulator/nodes/script.ts'
import { observe } from '../../simulator/observe.ts'

const CHECKS = '--checks connectivity'
const RECOVER = `recover shop ${CHECKS}`
const CONFIRMED = `${RECOVER} --confirm shop`
const QUESTION = 'type the cluster’s name'

/** A cluster without a load balancer, after the loss of these servers. */
async function afterLoss(lost: number[], { size = '--servers 3 --agents 0', terminal } = {}) {
  const played = await start({ terminal })
  await played.ok(`up shop ${size} --balancer none ${CHECKS}`)
  await played.lose(...lost.map((index) => `shop-server-${index}`))
  const resets = () => played.account.sent.filter(({ name }) => name === 'reset-members').length
  return { ...played, resets }
}

test('on a terminal, only the cluster’s name confirms a recovery, and nothing is asked without a need', async () => {
  const answers = ['yes\n', '\n', '', ' shop \n']
  const terminal = { columns: 200, rows: 40, type: () => answers.shift() }
  const { ok, run, refused, resets, names } = await afterLoss([2, 3], { terminal })
  expect((await ok(`${RECOVER} --dry-run`)).text).not.toContain(QUESTION)
  await refused(`${RECOVER} --json`, 'confirmation-required')
  expect(await refused('recover blog', 'cluster-missing')).not.toContain(QUESTION)
  while (answers.length > 1)
    expect(await run(RECOVER)).toMatchObject({ exitCode: 1, text: expect.stringContaining('Not confirmed') })
  expect([resets(), names()]).toEqual([0, ['shop-server-1']])
  expect((await ok(RECOVER)).text).toContain(QUESTION)
  expect([resets(), names().length]).toEqual([1, 3])
  for (const line of [RECOVER, `${RECOVER} --json`]) expect((await ok(line)).text).not.toContain(QUESTION)
})

test('a confirmation does not cover data that has changed since the question', async () => {
  const type = () => {
    account.amend('inspect-data', () => ({ data: { revision: 200, objects: 3, writtenAt: null } }))
    return 'shop\n'
  }
  const { account, ok, refused, resets } = await afterLoss([2, 3], {
    terminal: { columns: 200, rows: 40, type },
  })
  await refused(RECOVER, 'plan-outdated')
  expect(resets()).toBe(0)
  expect((await ok(CONFIRMED)).text).not.toContain(QUESTION)
})

test('a server that does not answer, has lost its tags or is stopped is not given up', async () => {
  const { account, world, call, machines, refused, resets } = await afterLoss([3])
  const { instanceId, tags } = machines()[1]
  const inspect = account.scripts['inspect-data']
  account.fleet.machines[instanceId].rke2 = undefined
  account.scripts['inspect-data'] = (on) =>
    (on.machine.instanceId === instanceId ? failing('no') : inspect)(on)
  await refused(CONFIRMED, 'recovery-refused', 'shop-server-2 did not answer')
  await call('ec2', 'StopInstances', { InstanceIds: [instanceId] })
  world.tags.set(instanceId, {})
  await refused(CONFIRMED, 'recovery-refused', instanceId, 'address of shop-server-2')
  world.tags.set(instanceId, tags)
  await refused(CONFIRMED, 'recovery-refused', 'shop-server-2 is stopped')
  expect(resets()).toBe(0)
})

test('of two survivors one keeps its data, the other joins again, and clients follow', async () => {
  const { account, ok, lose, machines } = await afterLoss([1, 2, 3], { size: '--servers 5 --agents 2' })
  await lose('shop-agent-2')
  const { trusted } = observe(account)
  const [, source, other] = machines()
  let asked = 0
  account.amend('inspect-data', () => asked++ === 0 && { busy: true })
  const { scripts, outputs } = await ok(`${CONFIRMED} --json`)
  const ranOn = (script: string) =>
    scripts.flatMap(({ name, instanceId }) => (name === script ? instanceId : []))
  expect(['reset-members', 'drop-data', 'forget-lost'].map(ranOn)).toEqual([
    [source.instanceId],
    [other.instanceId],
    [source.instanceId],
  ])
  expect(JSON.parse(outputs.steps).slice(-2)).toEqual([
    expect.stringContaining('3 servers'),
    'replace 1 agent',
  ])
  expect(machines().map(({ ca, isReady }) => isReady && ca)).toEqual(new Array(7).fill(trusted.shop))
})

test('a reset that can’t succeed fails with its cause first, and a second run finishes the recovery', async () => {
  const { account, run, ok, names } = await afterLoss([2, 3])
  const reset = account.scripts['reset-members']
  const fault = 'port 6443 is in use by nginx (pid 7)'
  account.scripts['reset-members'] = () => ({ fault, tail: ['Waiting for the API'] })
  const failed = await run(`${CONFIRMED} --timeout 5m`)
  expect(failed).toFailWith(
    'reset-failed',
    `etcd on shop-server-1 was not reset: ${fault}\n`,
    'before-recover',
  )
  expect(failed.scripts.at(-1)).toMatchObject({ name: 'reset-members', settings: { WITHIN: '300' } })
  account.scripts['reset-members'] = reset
  await ok(CONFIRMED)
  expect(names()).toHaveLength(3)
})

test.each([
  ['inspect-data', 'recovery-refused', 'still running'],
  ['copy-data', 'node-failed', 'the end of its containers'],
  ['reset-members', 'node-failed', 'RKE2 to start etcd alone'],
])(
  'if %s gets no answer, the run says what it waits for, and ends at its timeout',
  async (name, code, awaited) => {
    const { account, run } = await afterLoss([2, 3])
    account.scripts[name] = () => {
      throw AGENT_CRASH
    }
    const failed = await run(`${CONFIRMED} --timeout 2m`)
    expect(failed).toFailWith(code, `${name} did not end within the timeout of 120 s`)
    expect(failed.text).toMatch(new RegExp(`${awaited}.* \\(for 100 s\\)`))
    const times = [...failed.text.matchAll(/^ *(\d+\.\d)s /gm)].map(([, seconds]) => Number(seconds))
    expect(Math.max(...times.map((time, at) => time - (times[at - 1] ?? 0)))).toBeLessThan(30)
    expect(times.at(-1)).toBeLessThan(150)
  },
)
