import { randomUUID } from 'node:crypto'
import * as z from 'zod'
import { caller, register, serve } from '../../local-cloud/src/services/recorded-agent.ts'
import type { Call, Handlers } from '../../local-cloud/src/wire/service.ts'
import { issueKey } from '../../local-cloud/src/world/issued-key.ts'
import type { World } from '../../local-cloud/src/world/world.ts'
import type { MachineFacts } from '../../src/features/own-machines/decisions/machine-faults.ts'
import { aMachine } from '../decisions/a-machine.ts'
import { type Machines, nodeAnswer } from './recorded-machines.ts'

const registered = z.object({ InstanceId: z.string() })

/** A local cloud whose machines are records. */
interface Cloud {
  handlers: Handlers
  machines: Machines
  world: World
}

/** Machines of the user's own that run the join command. They are records, as those of EC2. */
export function siteOf({ handlers, machines, world }: Cloud, cluster = 'pr-42') {
  const hostnames = new Map<string, string>()
  const facts: Record<string, Partial<MachineFacts>> = {}
  const on = new Set<string>()
  const factsOf = (id: string): MachineFacts => {
    const hostname = hostnames.get(id) ?? ''
    const address = `192.168.10.${10 + [...hostnames.keys()].indexOf(id)}`
    return { ...aMachine, hostname, address, ...facts[hostname] }
  }
  const answer = (value: unknown) => ({ exitCode: 0, stdout: `${JSON.stringify(value)}\n` })
  machines.answers['check-machine'] = ({ instanceId }) => answer(factsOf(instanceId))
  machines.answers['restore-machine'] = () => answer({ left: [] })
  machines.answers['join-mesh'] = ({ instanceId }) => {
    const { hostname } = factsOf(instanceId)
    const address = `100.64.0.${1 + [...hostnames.keys()].indexOf(instanceId)}`
    return answer({ address, dnsName: `${hostname}.example.ts.net`, kept: false, tagged: true })
  }
  const others = {
    'fetch-rke2': { started: true },
    'check-address': { connected: true, holder: '' },
    'install-balancer': { fresh: true },
    'publish-identity': { published: true },
    'configure-balancer': { changed: true },
    'await-balancer': { error: '' },
  }
  for (const [script, value] of Object.entries(others)) machines.answers[script] = () => answer(value)

  const turnOn = async (id: string): Promise<void> => {
    on.add(id)
    const key = () => JSON.stringify({ AccessKeyId: issueKey(world, id, 'role').accessKeyId })
    const agent = {
      instanceId: id,
      privateIp: factsOf(id).address,
      call: caller(handlers, world, () => ({ 'meta-data/iam/security-credentials/own': key() })),
    }
    await register(agent)
    const node = world.nodes.get(id)
    if (node) world.nodes.set(id, { ...node, computerName: hostnames.get(id) ?? '' })
    // Its calls fail once it is no longer registered.
    serve(
      agent,
      () => on.has(id),
      (command) => nodeAnswer(machines, command),
      world,
    ).catch(() => {})
  }

  /** What the join command of a role does on a machine. @returns its id */
  const join = async (hostname: string, role: 'server' | 'agent' | 'balancer'): Promise<string> => {
    const stored = world.parameters.get(`/rke2-action/${cluster}/join-${role}`)?.value ?? ''
    const script = world.cipher.decrypt(stored)
    const setting = (name: string) => new RegExp(`^export ${name}='(.*)'$`, 'm').exec(script)?.[1]
    const call = { service: 'ssm', operation: 'RegisterManagedInstance', region: world.region } as Call
    const input = {
      ActivationId: setting('ACTIVATION_ID'),
      ActivationCode: setting('ACTIVATION_CODE'),
      Fingerprint: randomUUID(),
      PublicKey: 'x',
      PublicKeyType: 'Rsa',
    }
    const { InstanceId: id } = registered.parse(
      await handlers.ssm?.['RegisterManagedInstance']?.(input, call),
    )
    hostnames.set(id, hostname)
    await turnOn(id)
    return id
  }
  /** Its agent falls silent, and was last heard of long ago. */
  const turnOff = (id: string): void => {
    on.delete(id)
    const node = world.nodes.get(id)
    if (node) world.nodes.set(id, { ...node, lastContactAt: 0 })
  }
  return { facts, join, turnOff, turnOn }
}
