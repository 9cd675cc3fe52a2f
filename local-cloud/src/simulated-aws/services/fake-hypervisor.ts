import type { Hypervisor, MachineSpec } from '../../machines/hypervisor.ts'
import type { Handlers } from '../wire/service.ts'
import type { World } from '../world/world.ts'
import { type Answer, caller, register, serve } from './fake-agent.ts'

export interface FakeHypervisor extends Hypervisor {
  /** Fake machines have no network. */
  readonly hasNetwork: false
  /** Connects the machines to the services. Must be called before machines are created. */
  connect(handlers: Handlers): void
}

export interface FakeHypervisorOptions {
  world: World
  answer: Answer
}

/**
 * A hypervisor for tests whose machines are only records, so that thousands are cheap. Each has an agent that registers, gets commands through
 * the real agent API, and replies immediately with the result of `answer`. All health checks succeed.
 */
export function fakeHypervisor({ world, answer }: FakeHypervisorOptions): FakeHypervisor {
  let handlers: Handlers | undefined
  const running = new Set<string>()
  const specs = new Map<string, MachineSpec>()
  const boot = async (instanceId: string) => {
    const spec = specs.get(instanceId)
    if (!handlers || !spec) throw new Error(`${instanceId} can’t start: call connect() first`)
    running.add(instanceId)
    const machine = { instanceId, privateIp: spec.privateIp, call: caller(handlers, world, spec.metadata) }
    const isOn = () => running.has(instanceId)
    // Without a role its calls are rejected, so the machine runs but never registers. When it is off, its agent stops.
    register(machine)
      .then(() => serve(machine, isOn, answer, world))
      .catch(() => {})
  }
  const off = async (instanceId: string) => {
    running.delete(instanceId)
  }
  return {
    hasNetwork: false,
    connect: (services) => {
      handlers = services
    },
    create: (spec) => {
      specs.set(spec.instanceId, spec)
      return boot(spec.instanceId)
    },
    start: boot,
    stop: off,
    destroy: async (instanceId) => {
      specs.delete(instanceId)
      await off(instanceId)
    },
    setHopLimit: async () => {},
    saveDisk: async () => {},
    deleteDisk: async () => {},
    consoleOutput: () => '',
    onPowerOff: () => {},
    setFirewall: async () => {},
    setBalancers: async () => {},
    setNames: () => {},
    probeTcp: async () => true,
    probeHttps: async () => 401,
  }
}
