import { randomUUID } from 'node:crypto'
import { caller, register, serve } from '../../../local-cloud/src/simulated-aws/services/fake-agent.ts'
import type { Call } from '../../../local-cloud/src/simulated-aws/wire/service.ts'
import { issueKey } from '../../../local-cloud/src/simulated-aws/world/issued-key.ts'
import { converge } from '../nodes/kubernetes.ts'
import { emptyDisk, type Machine, type Software, startRke2 } from '../nodes/machine.ts'
import { settingsOf } from '../nodes/script-settings.ts'
import type { Account } from './open-account.ts'

export interface OwnMachine {
  readonly cluster: string
  readonly role: 'server' | 'agent' | 'balancer'
  readonly hostname: string
  /** What the user has installed on it. */
  readonly software?: readonly Software[]
}

/** Starts one of the user's own machines, and its agent. */
export async function turnOnOwn(account: Account, machine: Machine) {
  machine.isOn = true
  if (machine.disk.enabled) startRke2(machine)
  converge(account.fleet)
  await startOwnAgent(account, machine)
}

export async function startOwnAgent({ world, handlers, runScript }: Account, machine: Machine) {
  const { instanceId, address, hostname = '' } = machine
  if (!world.registrations.has(instanceId)) return
  const key = () => JSON.stringify({ AccessKeyId: issueKey(world, instanceId, 'role').accessKeyId })
  const call = caller(handlers, world, () => ({ 'meta-data/iam/security-credentials/own': key() }))
  const agent = { instanceId, privateIp: address, call }
  await register(agent)
  Object.assign(world.nodes.get(instanceId) ?? {}, { computerName: hostname })
  // Its calls fail once it is no longer registered.
  serve(agent, () => machine.isOn, runScript, world).catch(() => {})
}

/** Powers one of them off. Its agent was last heard of long ago. */
export function turnOffOwn({ world }: Account, machine: Machine): void {
  Object.assign(machine, { isOn: false, rke2: undefined })
  Object.assign(world.nodes.get(machine.instanceId) ?? {}, { lastContactAt: 0 })
}

/** Runs the script of `invite` on a machine. @returns undefined if there is no script, or its activation admits nobody */
export async function joinSite(
  account: Account,
  { cluster, role, hostname, software = [] }: OwnMachine,
  { isReinstalled = false } = {},
) {
  const { world, handlers, fleet, readParameter } = account
  const parameter = `/rke2-action/${cluster}/join-${role}`
  const known = Object.values(fleet.machines).find((one) => !isReinstalled && one.hostname === hostname)
  if (!world.parameters.has(parameter) || world.registrations.has(known?.instanceId ?? '')) return undefined
  const script = readParameter(parameter)
  const { ACTIVATION_ID, ACTIVATION_CODE } = settingsOf(script.slice(script.indexOf('export ')))
  const input = { ActivationId: ACTIVATION_ID, ActivationCode: ACTIVATION_CODE, Fingerprint: randomUUID() }
  const call = { service: 'ssm', operation: 'RegisterManagedInstance', region: world.region } as Call
  const answer = await Promise.resolve(
    handlers.ssm?.['RegisterManagedInstance']?.({ ...input, PublicKey: 'x', PublicKeyType: 'Rsa' }, call),
  ).catch(() => undefined)
  if (!answer) return undefined
  const instanceId = answer['InstanceId']
  const address = `192.168.10.${10 + Object.keys(fleet.machines).length}`
  const disk = { ...emptyDisk(), software: [...software] }
  const machine = { hostname, address, vpc: 'site', disk, ...known, instanceId, isOn: false }
  delete fleet.machines[known?.instanceId ?? '']
  fleet.machines[instanceId] = machine
  await turnOnOwn(account, machine)
  return machine
}
