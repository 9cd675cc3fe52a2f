import { routed } from '../../world/routed-addresses.ts'
import {
  afterCheck,
  matchesCodes,
  type Target,
  type TargetGroup,
  UNCHECKED,
} from '../../world/target-group.ts'
import { isCheckable, targetHealth } from '../../world/target-health.ts'
import type { World } from '../../world/world.ts'
import { inBackground } from '../background.ts'
import type { Cloud } from '../cloud.ts'
import { changeTarget } from './registrations.ts'
import { targetContext } from './target-context.ts'

/** Minimum interval at any speed, for busy two-core machines. */
const SHORTEST_INTERVAL_MS = 500
const SHORTEST_TIMEOUT_MS = 500
/** A target with the same result in so many checks in a row is checked less often, which saves CPU. */
const STEADY = { checks: 10, passingMs: 4_000, failingMs: 2_000 }

function isDueIn(round: number, intervalMs: number, { check: { streak } }: Target): boolean {
  const pauseMs = streak.passed ? STEADY.passingMs : STEADY.failingMs
  return streak.length < STEADY.checks || round % Math.ceil(pauseMs / intervalMs) === 0
}

/** Checks all targets of a group at each interval, as long as the group exists. A silent target does not delay the checks of the others. */
export function startHealthChecks(cloud: Cloud, groupArn: string): void {
  const { world } = cloud
  const waiting = new Set<string>()
  let applied = ''
  const apply = async () => {
    const group = world.targetGroups.get(groupArn)
    const now = group ? verdicts(world, group) : ''
    if (now === applied) return
    applied = now
    await cloud.syncNetwork()
  }
  inBackground(cloud, async () => {
    for (let round = 0; ; round++) {
      const group = world.targetGroups.get(groupArn)
      if (!group) return
      const interval = Math.max(
        (group.healthCheck.intervalSeconds * 1000) / world.speed,
        SHORTEST_INTERVAL_MS,
      )
      const due = [...group.targets].filter(
        ([key, target]) => !waiting.has(key) && isDueIn(round, interval, target),
      )
      for (const [key, target] of due) {
        waiting.add(key)
        inBackground(cloud, async () => {
          await check(cloud, group, key, target).finally(() => waiting.delete(key))
          await apply()
        })
      }
      await world.clock.sleep(interval, world.signal)
    }
  })
}

const verdicts = (world: World, group: TargetGroup) =>
  [...group.targets]
    .map(([key, target]) => `${key}=${targetHealth(target, targetContext(world, group, target)).state}`)
    .join()

async function check(cloud: Cloud, group: TargetGroup, key: string, target: Target): Promise<void> {
  const { world, hypervisor } = cloud
  const around = targetContext(world, group, target)
  const health = targetHealth(target, around)
  if (health.reason === 'Target.InvalidState') return forget(world, group, key)
  if (!isCheckable(health)) return
  const nodes = around.balancer?.nodes ?? []
  // On AWS every node of a load balancer checks each target. Here only the one in the target's zone does.
  const from = nodes.find(({ zone }) => zone === target.zone) ?? nodes[0]
  if (!from) return
  const { port, intervalSeconds, timeoutSeconds, https } = group.healthCheck
  const vpc = world.network.vpcs.get(group.vpcId)
  const probe = {
    from: routed(vpc, from.address),
    address: routed(vpc, target.address),
    port: port === 'traffic-port' ? target.port : Number(port),
    timeoutMs: Math.max((timeoutSeconds * 1000) / world.speed, SHORTEST_TIMEOUT_MS),
  }
  const now = world.clock.now()
  // A TLS handshake costs milliseconds of CPU. So a healthy target gets requests only as often as on AWS, and TCP handshakes in between.
  const isDue = target.check.verdict !== 'healthy' || now >= (target.nextRequestAt ?? 0)
  const request = isDue ? https : undefined
  // Programs on the machines answer no sooner at a higher speed.
  const answerMs = timeoutSeconds * 1000
  const passed = request
    ? !group.failsHandshakes &&
      matchesCodes(await hypervisor.probeHttps({ ...probe, path: request.path, answerMs }), request.codes)
    : await hypervisor.probeTcp(probe)
  changeTarget(world, group.arn, key, (one) => ({
    ...one,
    ...(request && passed && { nextRequestAt: now + intervalSeconds * 1000 }),
    check: afterCheck(one.check, passed, group.healthCheck),
  }))
}

/** Resets the health of a stopped machine, so that checks start over when it runs again. */
function forget(world: World, group: TargetGroup, key: string): void {
  changeTarget(world, group.arn, key, (one) => ({ ...one, check: UNCHECKED }))
}
