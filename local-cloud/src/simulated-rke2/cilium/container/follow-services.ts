import { runCommand } from '../../kubelet/command.ts'
import { follow } from '../../kubernetes/follow.ts'
import { collectionPath } from '../../kubernetes/resources.ts'
import type { PeerNode } from '../datapath.ts'
import type { AgentHost } from '../join-network.ts'
import { frontendsOf } from '../services.ts'
import { serviceTable, translateServices } from '../translate-services.ts'

/**
 * Updates the node's NAT rules when Services change, as a replacement for kube-proxy.
 * @throws Error when this node can't install any NAT rules
 */
export async function followServices(host: AgentHost, { podCidr }: PeerNode): Promise<void> {
  const { api, write, signal } = host
  let last = ''
  let queue = Promise.resolve()
  const translate = async () => {
    const frontends = frontendsOf(services.objects.values(), slices.objects.values())
    const next = serviceTable(podCidr, frontends)
    if (next === last) return
    await translateServices(podCidr, frontends)
    last = next
  }
  const changed = () => {
    // Until both are listed, the rules of the agent before stay, as Cilium's maps do. Every cluster has the Service kubernetes.
    if (!services.objects.size || !slices.objects.size) return
    queue = queue
      .then(translate)
      .catch((error: Error) =>
        write(`level=error msg="Unable to update services" error=${JSON.stringify(error.message)}`),
      )
  }
  const services = follow(api, collectionPath('v1', 'Service'), '', changed, signal)
  const slices = follow(api, collectionPath('discovery.k8s.io/v1', 'EndpointSlice'), '', changed, signal)
  // Also without Services: traffic that leaves the pod network needs masquerading.
  await runCommand('nft', ['list', 'table', 'ip', 'cilium']).catch(translate)
}
