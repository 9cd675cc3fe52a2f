import { bootstrap } from './bootstrap.ts'
import { cloudNode } from './controllers/cloud-node.ts'
import { type Controller, runController } from './controllers/controller.ts'
import { daemonSet } from './controllers/daemon-set.ts'
import { deployment } from './controllers/deployment.ts'
import { garbage } from './controllers/garbage.ts'
import { job } from './controllers/job.ts'
import { namespace } from './controllers/namespace.ts'
import { nodeIpam } from './controllers/node-ipam.ts'
import { createNodeLifecycle } from './controllers/node-lifecycle.ts'
import { podGarbage } from './controllers/pod-garbage.ts'
import { replicaSet } from './controllers/replica-set.ts'
import { taintEviction } from './controllers/taint-eviction.ts'
import { EngineConfig } from './engine-config.ts'
import { createApiServer } from './http/api-server.ts'
import { keepIdentityLease } from './identity-lease.ts'
import { electionTiming, runElection } from './leases.ts'
import { scheduler } from './scheduler.ts'
import { createCache } from './store/cache.ts'
import { createEtcd } from './store/etcd.ts'
import { createObjects } from './store/objects.ts'

export interface Engine {
  /** Port of the API server. */
  port: number
  stop(): void
}

/** Components that run while this server holds their lease. Their controllers are created for each term, so that they keep no old state. */
const components: Readonly<Record<string, () => Controller[]>> = {
  'kube-controller-manager': () => [
    nodeIpam,
    createNodeLifecycle(),
    taintEviction,
    podGarbage,
    deployment,
    replicaSet,
    daemonSet,
    job,
    namespace,
    garbage,
  ],
  'kube-scheduler': () => [scheduler],
  'rke2-cloud-controller-manager': () => [cloudNode],
}

/**
 * Runs the API server of a server node, and in the same process the controllers and the scheduler, which are active while
 * this server holds their leases. Resolves when the API server listens. /readyz shows when it is ready.
 */
export async function runEngine(given: EngineConfig): Promise<Engine> {
  const config = EngineConfig.parse(given)
  const { hostname, speed } = config
  const stopping = new AbortController()
  const { signal } = stopping
  const etcd = createEtcd(config.etcd)
  const cache = createCache(etcd)
  const objects = createObjects(etcd, cache, config.serviceCidr)
  void cache.run(signal)
  void bootstrap(objects, signal)
  void keepIdentityLease(objects, hostname, speed, signal)
  for (const [name, controllers] of Object.entries(components)) {
    const onElected = (term: AbortSignal) => {
      for (const controller of controllers())
        runController(controller, { config, cache, objects, component: name }, term)
    }
    void runElection({ objects, cache, name, hostname, timing: electionTiming(speed), onElected, signal })
  }
  const server = createApiServer({ config, etcd, cache, objects })
  await new Promise<void>((resolve, reject) => {
    server.once('error', reject)
    server.listen(config.port, config.bindAddress, resolve)
  })
  const listening = server.address()
  return {
    port: typeof listening === 'object' && listening ? listening.port : config.port,
    stop() {
      stopping.abort()
      server.close()
      server.closeAllConnections()
      etcd.close()
    },
  }
}
