import { expect, test } from '@jest/globals'
import { ONE, running } from '../../operations/running.ts'
import type { Play } from '../../simulator/play.ts'

const hops = ({ machines, world }: Play) =>
  machines().map(({ instanceId }) => world.instances.get(instanceId)?.hopLimit)

/** A cluster whose server gives its role to every pod, for the sake of the chart's controller. */
async function withChartController(...steps: string[]) {
  const played = await running(`${ONE} --storage ebs`)
  const server = played.machines().find(({ name }) => name === 'shop-server-1')
  await played.call('ec2', 'ModifyInstanceMetadataOptions', {
    InstanceId: server?.instanceId,
    HttpPutResponseHopLimit: 3,
  })
  played.account.scripts['move-ebs-controller'] = () => ({
    missing: steps.length > 1 ? steps.shift() : steps[0],
  })
  return played
}

test('storage: ebs gives no pod a machine’s role', async () => {
  expect(hops(await running(`${ONE} --storage ebs`))).toEqual([1, 1])
})

test('a raised limit is lowered after the EBS controller has moved', async () => {
  const played = await withChartController('controller', 'removal', 'nothing')
  const { calls } = await played.ok('up shop --checks api')
  const move = 'SendCommand move-ebs-controller'
  expect(calls.filter((call) => /move-ebs|MetadataOptions/.test(call))).toEqual([
    move,
    move,
    move,
    'ModifyInstanceMetadataOptions',
  ])
  expect(hops(played)).toEqual([1, 1])
})

test.each([
  ['controller', 'ebs-csi-host-controller'],
  ['foreign', 'installed by hand'],
])('the limit stays, and the run fails, while volumes depend on it: %s', async (missing, cause) => {
  const played = await withChartController(missing)
  const { exitCode, text } = await played.run('up shop --checks api --timeout 1m')
  expect(exitCode).toBe(1)
  expect(text).toContain(cause)
  expect(hops(played)).toContain(3)
})

test('with a limit that reaches pods, the chart’s controller stays', async () => {
  const played = await withChartController('foreign')
  await played.ok('up shop --checks api --metadata-hop-limit 3')
  expect(hops(played)).toEqual([3, 3])
})

test('a lower metadata-hop-limit reaches existing machines', async () => {
  const played = await running(`${ONE} --metadata-hop-limit 2`)
  await played.ok('up shop --checks api --metadata-hop-limit 1')
  expect(hops(played)).toEqual([1, 1])
})
