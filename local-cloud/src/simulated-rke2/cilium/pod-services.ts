import * as z from 'zod'
import { runCommand } from '../kubelet/command.ts'
import { hasReadyCondition, type Pod, toPod } from '../kubelet/pod.ts'
import type { KubernetesObject } from '../kubernetes/api-client.ts'
import { type Followed, follow } from '../kubernetes/follow.ts'
import { collectionPath } from '../kubernetes/resources.ts'
import type { PeerNode } from './datapath.ts'
import type { AgentHost } from './join-network.ts'
import { type Frontend, serviceTable } from './translate-services.ts'

/** A Service that selects pods, and has an address. */
const service = z.object({
  metadata: z.object({ namespace: z.string() }),
  spec: z.object({
    clusterIP: z.ipv4(),
    selector: z.record(z.string(), z.string()),
    ports: z.array(
      z.object({
        protocol: z.enum(['TCP', 'UDP']).default('TCP'),
        port: z.number(),
        targetPort: z.union([z.number(), z.string()]).optional(),
      }),
    ),
  }),
})

/** Forwards cluster IPs to pods. The light engine has no EndpointSlices, so it watches the pods themselves, from the first Service on. */
export function followPodServices({ api, write, signal }: AgentHost, { podCidr }: PeerNode): void {
  let pods: Followed | undefined
  let last = ''
  let queue = Promise.resolve()
  const translate = async () => {
    const frontends = podFrontends([...services.objects.values()], [...(pods?.objects.values() ?? [])])
    if (frontends.length) pods ??= follow(api, collectionPath('v1', 'Pod'), '', changed, signal)
    // Until the pods are listed, the rules of the agent before stay, as Cilium's maps do.
    if (!pods?.objects.size) return
    const next = serviceTable(podCidr, frontends, 'cilium_services')
    if (next !== last) await runCommand('nft', ['-f', '-'], next)
    last = next
  }
  const fail = ({ message }: Error) =>
    write(`level=error msg="Unable to update services" error=${JSON.stringify(message)}`)
  const changed = () => {
    queue = queue.then(translate).catch(fail)
  }
  const services = follow(api, collectionPath('v1', 'Service'), '', changed, signal)
}

/** The ports of these Services, each with the pods that are ready and not being deleted. */
export function podFrontends(
  services: readonly KubernetesObject[],
  pods: readonly KubernetesObject[],
): Frontend[] {
  const ready = pods.map(toPod).filter((pod) => hasReadyCondition(pod) && !pod.metadata.deletionTimestamp)
  return services
    .flatMap((object) => service.safeParse(object).data ?? [])
    .flatMap(({ metadata: { namespace }, spec: { clusterIP, selector, ports } }) => {
      const selected = ready.filter(
        ({ metadata }) =>
          metadata.namespace === namespace &&
          Object.entries(selector).every(([key, value]) => metadata.labels[key] === value),
      )
      return ports.map(({ protocol, port, targetPort = port }) => ({
        address: clusterIP,
        protocol: protocol === 'TCP' ? ('tcp' as const) : ('udp' as const),
        port,
        backends: selected.flatMap((pod) => backendOf(pod, targetPort)),
      }))
    })
}

function backendOf({ spec, status }: Pod, target: number | string): Frontend['backends'] {
  const named = spec.containers.flatMap(({ ports }) => ports).find(({ name }) => name === target)
  const port = typeof target === 'number' ? target : named?.containerPort
  return status?.podIP && port ? [{ address: status.podIP, port }] : []
}
