import { deserialize, serialize } from 'node:v8'
import type { Cloud } from '../../../local-cloud/src/simulated-aws/services/cloud.ts'
import { metadataOf } from '../../../local-cloud/src/simulated-aws/services/ec2/metadata.ts'
import { startHealthChecks } from '../../../local-cloud/src/simulated-aws/services/elbv2/health-checks.ts'
import type { VirtualTime } from '../virtual-time.ts'
import { BUCKET } from './bucket.ts'
import type { Account } from './open-account.ts'
import { startOwnAgent } from './site.ts'

type Copy = ReturnType<typeof copyOf>

/** By what has created them. All test files of a worker share them. */
export const copies = new Map<string, Copy>()

/** Everything in an account whose machines are on, and in which no command runs. */
export function copyOf({ world, fleet, sent }: Account) {
  const { network, cipher, commands: _, ...rest } = world
  const tables = Object.entries(rest).filter(([, table]) => table instanceof Map || table instanceof Set)
  const data = serialize({ tables: { ...Object.fromEntries(tables), network }, fleet })
  return { now: world.clock.now(), cipher, sent: [...sent], data }
}

/** Gives an empty account what a copy has. */
export async function loadCopy(account: Account, time: VirtualTime, { now, cipher, sent, data }: Copy) {
  const { world, bucket } = account
  const { tables, fleet } = deserialize(Buffer.from(data))
  await time.jump(now - time.now())
  fillTables(Object.assign(world, { cipher }), tables)
  world.buckets.set(BUCKET, Object.assign(bucket, world.buckets.get(BUCKET)))
  Object.assign(account.fleet, fleet)
  account.sent.push(...sent)
  await resumeMachines(account)
  await time.pass(0)
}

/** In place, because the services hold the tables. */
export function fillTables(own, other): void {
  if (own instanceof Set) for (const value of other) own.add(value)
  else if (own instanceof Map) {
    own.clear()
    for (const [key, value] of other) own.set(key, value)
  } else if (typeof own === 'object') for (const key of Object.keys(other)) fillTables(own[key], other[key])
}

/** Starts what is no data: the machines' agents, and the health checks. */
export async function resumeMachines(account: Account): Promise<void> {
  const { world, fleet, power, errors } = account
  for (const machine of Object.values(fleet.machines)) {
    const { instanceId, address: privateIp, hostname } = machine
    if (hostname) await startOwnAgent(account, machine)
    else
      await power.fake.create({
        instanceId,
        privateIp,
        metadata: () => metadataOf(world, instanceId),
      } as never)
  }
  const cloud = {
    world,
    hypervisor: power.hypervisor,
    syncNetwork: async () => {},
    report: (error) => errors.push(error),
  }
  for (const arn of world.targetGroups.keys()) startHealthChecks(cloud as Cloud, arn)
}
