import { expect, test } from '@jest/globals'
import { createServices } from '../../../local-cloud/src/simulated-aws/services/create-services.ts'
import { ONE, running, type start } from '../../operations/running.ts'
import { MAIN, PULL_REQUEST } from '../../security/stack.ts'
import { withStack } from '../../security/with-stack.ts'

type Played = Awaited<ReturnType<typeof start>>

/** From now on EC2 throttles and lags at the pace of AWS. */
function slowDown({ world, account }: Played): void {
  Object.assign(world, { throttles: true, speed: 1 })
  Object.assign(account.handlers.ec2, createServices(world, account.power.hypervisor).ec2)
}

/** Launches agents that never join, which is all that a deletion needs. @returns their ids */
async function addAgents({ call, world, machines }: Played, count: number): Promise<string[]> {
  const { instanceId, tags } = machines().find(({ name }) => name.endsWith('agent-1'))
  const { imageId: ImageId } = world.instances.get(instanceId)
  const Tags = Object.entries(tags).map(([Key, Value]) => ({ Key, Value }))
  const [{ Instances }] = await call('ec2', 'RunInstances', {
    ...{ ImageId, InstanceType: 't3.large', MinCount: count, MaxCount: count },
    TagSpecifications: [{ ResourceType: 'instance', Tags }],
  })
  return Instances.map(({ InstanceId }) => InstanceId)
}

const protect = ({ world }: Played, ids: readonly string[], protection: object) => {
  for (const id of ids) world.instances.set(id, { ...world.instances.get(id), ...protection })
}

const alive = ({ world }: Played) =>
  [...world.instances.values()].filter(({ state }) => state === 'running').map(({ id }) => id)

const terminations = (calls: readonly string[]) => calls.filter((call) => call === 'TerminateInstances')

test('throttling does not hide a protected agent among 300, so servers, roles and secrets stay', async () => {
  const played = await running()
  const { world, machines, run } = played
  const server = machines().find(({ name }) => name === 'shop-server-1').instanceId
  const locked = (await addAgents(played, 300)).slice(-1)
  protect(played, locked, { terminationProtected: true })
  slowDown(played)
  const result = await run('down shop')
  expect(alive(played)).toEqual(expect.arrayContaining([server, ...locked]))
  expect([world.roles.size, world.parameters.has('/rke2-action/shop/token')]).toEqual([2, true])
  expect(result).toFailWith('machine-protected', `--instance-id ${locked[0]}`)
  expect(terminations(result.calls).length).toBeLessThan(25)
})

test('an outage does not hide a protected agent either', async () => {
  const played = await running()
  protect(played, (await addAgents(played, 30)).slice(-1), { stopProtected: true })
  played.world.faults.inject({ name: 'throttle:TerminateInstances', count: 8 })
  expect(await played.run('down shop')).toFailWith('machine-protected', '--no-disable-api-stop')
  expect(played.world.roles.size).toBe(2)
})

test('if hundreds are protected, down stops after the first few', async () => {
  const played = await running()
  protect(played, (await addAgents(played, 200)).slice(30), { terminationProtected: true })
  slowDown(played)
  const result = await played.run('down shop')
  expect(result).toFailWith('machine-protected', 'others may be protected too')
  expect(terminations(result.calls).length).toBeLessThan(100)
})

test.each([0, 200])(
  'a sweep by age waits until EC2 has lifted the stop protection, with %d more agents',
  async (count) => {
    const played = await withStack({}, { PullRequestHours: '24' })
    const { ok, actAs, wait } = played
    actAs(PULL_REQUEST)
    await ok(`up pr-1 ${ONE} --ttl 30d`)
    if (count) await addAgents(played, count)
    protect(played, alive(played), { stopProtected: true })
    await wait('25h')
    slowDown(played)
    actAs(MAIN)
    await ok('sweep')
    expect(alive(played)).toEqual([])
  },
)
