import { setMaxListeners } from 'node:events'
import type { Hypervisor } from '../../machines/hypervisor.ts'
import type { Handlers } from '../wire/service.ts'
import type { World } from '../world/world.ts'
import type { Cloud, Operation } from './cloud.ts'
import { createConsistency } from './consistency/consistency.ts'
import { ec2Operations } from './ec2/operations.ts'
import { onGuestPowerOff } from './ec2/power.ts'
import { elbOperations } from './elb/operations.ts'
import { elbv2Operations } from './elbv2/operations.ts'
import { iamOperations } from './iam/operations.ts'
import { createNetworkSync } from './network-sync.ts'
import { pricingOperations } from './pricing/operations.ts'
import { quotasOperations } from './quotas/operations.ts'
import { serializePower } from './serialize-power.ts'
import { ec2messagesOperations } from './ssm/agent-operations.ts'
import { createMessageNotifier } from './ssm/message-notifier.ts'
import { ssmOperations } from './ssm/operations.ts'
import { createSessionChannels, type SessionChannels } from './ssm/sessions/channels.ts'
import { ssmmessagesOperations } from './ssm/sessions/operations.ts'
import { stsOperations } from './sts.ts'
import { createAccountBuckets } from './throttling/account-buckets.ts'
import { wrapOperation } from './wrap-operation.ts'

export interface ServicesOptions {
  /** Called for errors after the response, e.g. when a sandbox fails to start. Default: prints to standard error. */
  report?: (error: unknown) => void
  /** Session channels, shared with the gateway. */
  channels?: SessionChannels
}

/** Creates the handlers of all AWS services for a world and its hypervisor. */
export function createServices(
  world: World,
  machines: Hypervisor,
  { report = (error) => console.error(error), channels = createSessionChannels(world) }: ServicesOptions = {},
): Handlers {
  // All waits of the cloud listen to this signal.
  setMaxListeners(0, world.signal)
  const hypervisor = serializePower(machines)
  const cloud: Cloud = {
    world,
    hypervisor,
    report,
    syncNetwork: hasNetwork(machines) ? createNetworkSync(world, hypervisor) : async () => {},
    notifier: createMessageNotifier(world),
    channels,
  }
  hypervisor.onPowerOff((instanceId) => onGuestPowerOff(cloud, instanceId))
  const guards = {
    consistency: createConsistency(world),
    buckets: world.throttles ? createAccountBuckets() : undefined,
  }
  const bind = (operations: Readonly<Record<string, Operation>>) =>
    Object.fromEntries(
      Object.entries(operations).map(([name, operation]) => [name, wrapOperation(cloud, operation, guards)]),
    )
  return {
    ec2: bind(ec2Operations),
    elb: bind(elbOperations),
    elbv2: bind(elbv2Operations),
    iam: bind(iamOperations),
    sts: bind(stsOperations),
    ssm: bind(ssmOperations),
    ec2messages: bind(ec2messagesOperations),
    ssmmessages: bind(ssmmessagesOperations),
    pricing: bind(pricingOperations),
    servicequotas: bind(quotasOperations),
  }
}

/** Fake machines have no network. Firewall rules for thousands of them would only use up memory. */
const hasNetwork = (machines: Hypervisor) => !('hasNetwork' in machines) || machines.hasNetwork !== false
