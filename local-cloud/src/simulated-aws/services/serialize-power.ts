import type { Hypervisor } from '../../machines/hypervisor.ts'

/** Wraps a hypervisor so that the power operations of each machine run in order, one at a time. */
export function serializePower(hypervisor: Hypervisor): Hypervisor {
  const last = new Map<string, Promise<void>>()
  const queued = (instanceId: string, work: () => Promise<void>): Promise<void> => {
    const done = (last.get(instanceId) ?? Promise.resolve()).catch(() => {}).then(work)
    last.set(instanceId, done)
    return done
  }
  return {
    create: (spec) => queued(spec.instanceId, () => hypervisor.create(spec)),
    start: (id) => queued(id, () => hypervisor.start(id)),
    stop: (id, options) => queued(id, () => hypervisor.stop(id, options)),
    destroy: (id) => queued(id, () => hypervisor.destroy(id)).finally(() => last.delete(id)),
    setHopLimit: (id, hops) => queued(id, () => hypervisor.setHopLimit(id, hops)),
    saveDisk: (id, imageId) => queued(id, () => hypervisor.saveDisk(id, imageId)),
    deleteDisk: (imageId) => hypervisor.deleteDisk(imageId),
    consoleOutput: (id) => hypervisor.consoleOutput(id),
    onPowerOff: (listener) => hypervisor.onPowerOff(listener),
    setFirewall: (rules, limits) => hypervisor.setFirewall(rules, limits),
    setBalancers: (listeners) => hypervisor.setBalancers(listeners),
    setNames: (names) => hypervisor.setNames(names),
    probeTcp: (options) => hypervisor.probeTcp(options),
    probeHttps: (options) => hypervisor.probeHttps(options),
  }
}
