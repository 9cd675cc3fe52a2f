import { expect, test } from '@jest/globals'
import { ONE, running } from '../../operations/running.ts'
import { stopRke2 } from '../../simulator/nodes/machine.ts'

const TWO = '--servers 1 --agents 2 --balancer none'
const DIRECTORY = '/var/lib/rancher/rke2/storage/pvc-1_default_data'

const web = (agent: number, more = {}) => ({
  ...{ workload: 'Deployment default/web', namespace: 'default', labels: { app: 'web' } },
  ...{ node: `shop-agent-${agent}`, ready: true, ...more },
})
const database = (agent: number) =>
  web(agent, { workload: 'StatefulSet default/db', labels: {}, claims: ['default/data'] })
const volume = (agent: number) => ({
  ...{ name: 'pvc-1', claim: 'default/data', path: DIRECTORY },
  nodeTerms: [
    {
      matchExpressions: [{ key: 'kubernetes.io/hostname', operator: 'In', values: [`shop-agent-${agent}`] }],
    },
  ],
})
const budget = (limit: object) => ({
  ...{ name: 'web', namespace: 'default', selector: { matchLabels: { app: 'web' } }, ...limit },
})

async function withWorkloads(options: string, workloads: object) {
  const played = await running(options)
  const { fleet } = played.account
  const [datastore] = Object.values(fleet.datastores)
  datastore.workloads = workloads
  const machine = (name: string) =>
    fleet.machines[played.machines().find((one) => one.name === name).instanceId]
  return { ...played, datastore, machine }
}

const drained = ({ scripts }) => [
  ...new Set(scripts.filter(({ name }) => name === 'drain-node').map(({ settings }) => settings.NODE)),
]

test('the only agent is upgraded without a drain, and the plan says so', async () => {
  const pods = [web(1), web(1)]
  const { ok } = await withWorkloads(ONE, { pods, budgets: [budget({ maxUnavailable: 1 })] })
  expect((await ok('upgrade shop --restart --dry-run')).text).toContain(
    'shop-agent-1, without a drain, because Deployment default/web does not tolerate the taints of any other node',
  )
  expect(drained(await ok('upgrade shop --restart'))).toEqual([])
  expect(pods.map(({ ready }) => ready)).toEqual([true, true])
})

test('pods whose selector matches no node any more are not evicted by an upgrade', async () => {
  const pods = [1, 2].map((agent) => web(agent, { nodeSelector: { disk: 'fast' } }))
  const { ok } = await withWorkloads(TWO, { pods })
  await ok('upgrade shop --restart')
  expect(pods.map(({ ready }) => ready)).toEqual([true, true])
})

test('an upgrade stops at a workload that does not start again, and the next run spares its last pod', async () => {
  const pods = [1, 2].map((agent) => web(agent, { nextFailure: 'ImagePullBackOff' }))
  const { run, ok } = await withWorkloads(TWO, { pods })
  const stopped = await run('upgrade shop --restart --timeout 2m')
  expect(stopped).toFailWith(
    'workloads-not-ready',
    /shop-agent-1: .*default\/web.* 1 of 2 .*ImagePullBackOff/,
  )
  expect([stopped.exitCode, drained(stopped)]).toEqual([1, ['shop-agent-1']])
  await ok('upgrade shop --restart')
  expect(pods.map(({ ready }) => ready)).toEqual([false, true])
})

test('an upgrade stops after a server whose restart has cost a workload its pods', async () => {
  const pods = [web(1)]
  const { run, account } = await withWorkloads(ONE, { pods })
  const restart = account.scripts['upgrade-rke2']
  account.scripts['upgrade-rke2'] = (on) => {
    Object.assign(pods[0], { ready: false, failure: 'CrashLoopBackOff' })
    return restart(on)
  }
  const result = await run('upgrade shop --restart --timeout 2m')
  expect(result).toFailWith('workloads-not-ready', /shop-server-1: .*default\/web.* 0 of 1/)
})

/** An upgrade after whose restart the first pod is not ready. `change` gets the pods and the seconds since the first look at them. */
async function upgradeWhile(change: (pods: object[], seconds: number) => void) {
  const pods = [web(1), web(1, { workload: 'StatefulSet default/db' })]
  const { run, account } = await withWorkloads(ONE, { pods })
  const read = account.scripts['read-placement']
  let first: number | undefined
  let seconds = 0
  account.scripts['read-placement'] = (on) => {
    if (account.sent.some(({ name }) => name === 'upgrade-rke2')) {
      first ??= on.now
      seconds = (on.now - first) / 1000
      change(pods, seconds)
    }
    return read(on)
  }
  return { result: await run('upgrade shop --restart'), seconds }
}

const crashing = (seconds: number) => ({
  ready: false,
  failure: seconds % 100 < 20 ? '' : 'CrashLoopBackOff',
})

test.each([
  ['keeps crashing', crashing],
  ['can’t pull its image', () => ({ ready: false, failure: 'ImagePullBackOff' })],
])('an upgrade does not wait for its timeout for a workload that %s', async (_, state) => {
  const { result, seconds } = await upgradeWhile(([pod], since) => Object.assign(pod, state(since)))
  expect(result).toFailWith('workloads-not-ready', /default\/web.* 0 of 1/)
  expect(Math.round(seconds / 60)).toBe(6)
})

test('a workload may crash while its database starts, and until the kubelet tries again', async () => {
  const { result } = await upgradeWhile(([app, db], seconds) => {
    Object.assign(db, { ready: seconds > 600 })
    Object.assign(app, seconds > 900 ? { ready: true, failure: '' } : crashing(seconds))
  })
  expect(result.exitCode).toBe(0)
})

test('the agent with a volume is upgraded first and keeps its pods, and the other is drained for drain-timeout', async () => {
  const workloads = { pods: [web(1), web(2), database(2)], volumes: [volume(2)] }
  const { run, account } = await withWorkloads(TWO, workloads)
  const waiting = ['default/web-1 (still terminating)']
  account.scripts['drain-node'] = () => ({ missing: '1 of its pods', gone: false, waiting, unmanaged: [] })
  const { text } = await run('upgrade shop --restart --drain-timeout 11m')
  expect(text).toMatch(
    /shop-agent-2, without a drain, because StatefulSet default\/db needs default\/data.*\n.*shop-agent-1, drained first/,
  )
  expect(text).toContain('shop-agent-1 is not drained after 660 s: default/web-1 (still terminating)')
})

test('a cluster grows and shrinks again, and keeps the agent with the volume without any flag', async () => {
  const workloads = {
    pods: [web(1), web(1), database(2)],
    volumes: [volume(2)],
    budgets: [budget({ minAvailable: 1 })],
  }
  const { ok, names, machine } = await withWorkloads(TWO, workloads)
  machine('shop-agent-2').disk.volumes = [DIRECTORY]
  expect((await ok('scale shop --agents 3')).text).not.toContain('default/data')
  await ok('scale shop --agents 1')
  expect(names()).toEqual(['shop-agent-2', 'shop-server-1'])
})

test('data on a local volume is named in the steps, and only deleted with a confirmation', async () => {
  const volumes = [{ ...volume(1), name: 'pvc-0', claim: 'default/other' }, volume(2)]
  const { ok, refused, names } = await withWorkloads(TWO, { pods: [database(2)], volumes })
  expect((await ok('scale shop --agents 1 --dry-run')).text).toMatch(
    /remove shop-agent-1 .*This deletes the data of default\/other/,
  )
  await refused(
    'scale shop --agents 1',
    'confirmation-required',
    /default\/other .*shop-agent-1/,
    '--confirm shop',
  )
  expect((await ok('up shop')).text).not.toContain('more than')
  expect((await ok('scale shop --agents 1 --confirm shop')).text).toContain(
    'the data of default/other was on shop-agent-1',
  )
  expect(names()).toEqual(['shop-agent-2', 'shop-server-1'])
})

test('a confirmation does not cover a volume that the plan did not name', async () => {
  const workloads = { volumes: [] }
  const { run, names, account } = await withWorkloads(TWO, workloads)
  const drain = account.scripts['drain-node']
  account.scripts['drain-node'] = (on) => {
    workloads.volumes = [volume(2)]
    return drain(on)
  }
  const result = await run('scale shop --agents 1 --confirm shop')
  expect(result).toFailWith('plan-outdated', 'default/data')
  expect(names()).toHaveLength(3)
})

test('the agent that is not Ready leaves first, and nobody waits for its pods', async () => {
  const { ok, names, machine } = await withWorkloads(TWO, { pods: [web(1), web(2)] })
  stopRke2(machine('shop-agent-1'))
  expect((await ok('scale shop --agents 1')).text).toMatch(
    /remove shop-agent-1 .*: cordon it \(it is not Ready\)/,
  )
  expect(names()).toEqual(['shop-agent-2', 'shop-server-1'])
})

test('the agent that the user has cordoned leaves first', async () => {
  const { ok, names, datastore } = await withWorkloads(TWO, {})
  datastore.nodes['shop-agent-1'].cordonedByHand = true
  await ok('scale shop --agents 1')
  expect(names()).toEqual(['shop-agent-2', 'shop-server-1'])
})

const groups = (...all: object[]) => `--node-groups ${JSON.stringify(all)}`
const GENERAL = { name: 'general', count: 1 }
const GPU = { name: 'gpu', count: 1, labels: ['gpu=yes'] }

test('scale refuses to leave pods without a node, but counts the nodes that it adds', async () => {
  const pods = [web(2, { nodeSelector: { gpu: 'yes' } })]
  const { ok, refused, names } = await withWorkloads(`--servers 1 --balancer none ${groups(GENERAL, GPU)}`, {
    pods,
  })
  await refused(
    `scale shop ${groups({ ...GENERAL, count: 2 })}`,
    'confirmation-required',
    /default\/web .*node selector/,
    /→ .*labels/,
  )
  await ok(`scale shop ${groups(GENERAL, { ...GPU, count: 0 }, { ...GPU, name: 'newer' })}`)
  expect(pods[0]).toMatchObject({ node: 'shop-agent-3', ready: true })
  await ok(`scale shop ${groups(GENERAL)} --confirm shop`)
  expect(names()).toEqual(['shop-agent-1', 'shop-server-1'])
})

test('scale keeps a drained machine if its pods do not start elsewhere', async () => {
  const pods = [1, 2].map((agent) => web(agent, { nextFailure: 'ImagePullBackOff' }))
  const { run, names } = await withWorkloads(TWO, { pods })
  const result = await run('scale shop --agents 1 --timeout 2m')
  expect(result).toFailWith(
    'workloads-not-ready',
    /default\/web.* 1 of 2 .*ImagePullBackOff/,
    'kubectl uncordon shop-agent-2',
  )
  expect(names()).toHaveLength(3)
})

test('all agents may leave if the servers take pods', async () => {
  const { ok, names } = await withWorkloads(`${ONE} --server-taints none`, { pods: [web(1)] })
  await ok('scale shop --agents 0')
  expect(names()).toEqual(['shop-server-1'])
})

const NAMED = `default/data (${DIRECTORY} is missing on shop-agent-1)`

test('the replacement of an agent names the claims that have lost their data', async () => {
  const { ok, lose, machine } = await withWorkloads(ONE, { volumes: [volume(1)] })
  machine('shop-agent-1').disk.volumes = [DIRECTORY]
  expect((await ok('up shop')).text).not.toContain('default/data')
  await lose('shop-agent-1')
  expect((await ok('up shop')).text).toContain(`${NAMED}. A pod does not start while`)
})

test('a restore names the claims that have no data, and says how to go on', async () => {
  const { ok } = await withWorkloads(`${ONE} --backup-to s3://acme`, { volumes: [volume(1)] })
  await ok('backup shop')
  const isolated = await ok('up proof --restore-from s3://acme/shop --servers 1')
  expect(isolated.text).toMatch(/✓ restore .*default\/data \(its node is not in the cluster\)/)
  await ok('down shop')
  const { text } = await ok(`up shop ${ONE} --restore-from s3://acme/shop --isolate=false`)
  expect(text).toMatch(/! restore .*default\/data \(.* is missing on shop-agent-1\)/)
  expect(text).toContain('delete the claim and its pod')
})

test.each(['--agent-instance-type m7i.large', '--agents 1'])(
  'up %s loses a local volume only with confirm',
  async (change) => {
    const workloads = {
      pods: [],
      volumes: [volume(1), { ...volume(2), name: 'pvc-2' }],
    }
    const { refused, ok } = await withWorkloads(TWO, workloads)
    await refused(`up shop ${change}`, 'confirmation-required', 'default/data', '--confirm shop')
    expect((await ok(`plan shop ${change}`)).text).toMatch(/needs --confirm shop: the data of default\/data/)
    expect((await ok(`up shop ${change} --confirm shop --checks api`)).text).toContain(
      'the data of default/data was on',
    )
  },
)

test('a replacement that an earlier run has ordered, and that needs confirm, blocks no repair', async () => {
  const { ok, lose, machines } = await withWorkloads(TWO, { pods: [database(1)], volumes: [volume(1)] })
  await ok('uses provision-nodes shop --agent-instance-type m7i.large')
  await lose('shop-agent-2')
  expect((await ok('up shop --checks api')).text).toMatch(
    /shop-agent-1, which needs confirmation.*pending: agent-instance-type/s,
  )
  expect(machines().map(({ type }) => type)).toEqual(['t3.large', 'm7i.large', 't3.large'])
})
