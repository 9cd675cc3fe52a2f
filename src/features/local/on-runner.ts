import type { Context } from '../../context/context.ts'
import { serverConfig } from '../../decisions/node-config/rke2-config.ts'
import { currentAccount } from '../../platform/aws/account.ts'
import { currentCloud } from '../../platform/aws/cloud.ts'
import { servicePool } from '../../platform/nodes/system-scripts.ts'
import { UserError } from '../../runtime/errors.ts'
import type { ClusterSpec } from '../../settings/table/spec.ts'
import { exposedNodes } from '../../settings/values/exposed-ports.ts'
import { objectsIn } from '../../settings/values/manifests.ts'
import { findRelays, findServiceRange, publishPort } from './local-cloud-api.ts'

// What `up` adds on a local cloud that runs workloads, so that this machine reaches them as it would with kind.

/**
 * Makes each exposed port answer on loopback. One that is taken keeps the random port of its relay.
 * @throws UserError if the user has chosen a port that is taken
 */
export async function publishPorts({ spec, log, balancer }: Context): Promise<void> {
  if (!currentCloud().isOnThisMachine) return
  const [{ endpoint }, host] = [currentAccount(), (await balancer())?.host]
  if (!endpoint || !host) return
  for (const port of spec.expose) {
    const hostPort = spec.hostPorts[port] ?? port
    const fault = await publishPort(endpoint, { host, port, hostPort })
    if (!fault) continue
    const message = `expose: localhost:${hostPort} ${fault === 'EADDRINUSE' ? 'is in use' : `can’t be opened (${fault})`}`
    const hint = `To choose another port, set expose to PORT:${port}.`
    if (port in spec.hostPorts) throw new UserError(message, { code: 'host-port-unavailable', hint })
    log.warning(`${message}, so port ${port} answers at ${(await findRelays(endpoint, host))[port]}. ${hint}`)
  }
}

/** Whether RKE2's ServiceLB, or the user's pool for Cilium or MetalLB, gives out addresses. */
const hasOwnAddresses = (spec: ClusterSpec) =>
  String(serverConfig(spec)['enable-servicelb']) === 'true' ||
  objectsIn(spec.manifests).some(
    ({ kind }) => kind === 'CiliumLoadBalancerIPPool' || kind === 'IPAddressPool',
  )

/** Gives Services of type LoadBalancer addresses that this machine reaches. */
export async function createServicePool({ spec, log, runner, nodes }: Context): Promise<void> {
  const { endpoint } = currentAccount()
  if (!currentCloud().isOnThisMachine || !endpoint || hasOwnAddresses(spec)) return
  // With externalTrafficPolicy: Local, only a node that can run the Service's pods answers.
  const all = await nodes()
  const through = exposedNodes(spec, all).map(({ privateIp }) => privateIp)
  const range = await findServiceRange(endpoint, { cluster: spec.clusterName, through })
  if (!range) return
  const [outcome] = await runner.run(servicePool(range), all.servers.slice(0, 1))
  if (outcome?.ok === false)
    log.warning(
      `Services of type LoadBalancer will get no address, so use NodePort. Cilium’s address pool could not be created: ${outcome.output.trim().split('\n').at(-1) || outcome.reason}`,
    )
}
