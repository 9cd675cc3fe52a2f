import * as z from 'zod'
import { runCommand } from '../kubelet/command.ts'
import { ApiError, type KubernetesObject } from '../kubernetes/api-client.ts'
import { follow } from '../kubernetes/follow.ts'
import { collectionPath, type ObjectList } from '../kubernetes/resources.ts'
import { sleep, stretch } from '../timing.ts'
import type { AgentHost } from './join-network.ts'

const selector = z.strictObject({ matchLabels: z.record(z.string(), z.string()).default({}) })
/** The supported part of a CiliumNetworkPolicy: rules between pods of its namespace, by their labels. */
const policy = z.looseObject({
  metadata: z.looseObject({ namespace: z.string() }),
  spec: z.strictObject({
    endpointSelector: selector,
    ingress: z.array(z.strictObject({ fromEndpoints: z.array(selector) })).optional(),
    egress: z.array(z.strictObject({ toEndpoints: z.array(selector) })).optional(),
  }),
})

const pod = z.looseObject({
  metadata: z.looseObject({
    namespace: z.string(),
    labels: z.record(z.string(), z.string()).default({}),
  }),
  spec: z.looseObject({ hostNetwork: z.boolean().default(false) }),
  status: z.looseObject({ podIP: z.string().optional() }).default({}),
})

const POLL_MS = 500

/** Enforces CiliumNetworkPolicies on the pods of this node. Pods are only read while there is a policy. */
export function followPolicies({ api, write, signal }: AgentHost): void {
  let running = false
  // An earlier agent may have left rules.
  let last = ''
  const enforce = async () => {
    const pods = policies.objects.size
      ? (await api.request<ObjectList>('GET', collectionPath('v1', 'Pod'))).items
      : []
    const next = policyTable([...policies.objects.values()], pods)
    if (next !== last) await runCommand('nft', ['-f', '-'], next)
    last = next
  }
  const keepEnforcing = async () => {
    if (running) return
    running = true
    do {
      try {
        await enforce()
      } catch (error) {
        write(
          `level=error msg="Unable to enforce policies" error=${JSON.stringify((error as Error).message)}`,
        )
        if (!(error instanceof ApiError)) break
      }
      await sleep(stretch(POLL_MS))
    } while (policies.objects.size && !signal.aborted)
    running = false
    if (!policies.objects.size) await enforce().catch(() => undefined)
  }
  const policies = follow(
    api,
    '/apis/cilium.io/v2/ciliumnetworkpolicies',
    '',
    () => void keepEnforcing(),
    signal,
  )
  void keepEnforcing()
}

/**
 * The nftables rules for policies. A pod that a rule selects accepts only what one of them allows. This node itself still reaches its pods, as with
 * Cilium. @throws ZodError for a policy with parts that are not supported
 */
export function policyTable(
  policies: readonly KubernetesObject[],
  pods: readonly KubernetesObject[],
): string {
  const parsed = policies.map((object) => policy.parse(object))
  const endpoints = pods
    .map((object) => pod.parse(object))
    .flatMap(({ metadata, spec, status }) =>
      status.podIP && !spec.hostNetwork ? [{ ...metadata, address: status.podIP }] : [],
    )
  const matching = (namespace: string, { matchLabels }: z.infer<typeof selector>) =>
    endpoints.filter(
      (one) =>
        one.namespace === namespace &&
        Object.entries(matchLabels).every(([key, value]) => one.labels[key] === value),
    )
  const rules = endpoints.flatMap(({ address, namespace }) => {
    const own = parsed.filter(
      ({ metadata, spec }) =>
        metadata.namespace === namespace &&
        matching(namespace, spec.endpointSelector).some((one) => one.address === address),
    )
    const peers = (selectors: readonly z.infer<typeof selector>[]) =>
      selectors.flatMap((one) => matching(namespace, one).map((peer) => peer.address))
    const ingress = own.flatMap(({ spec }) => spec.ingress ?? [])
    const egress = own.flatMap(({ spec }) => spec.egress ?? [])
    return [
      ...(ingress.length
        ? [`ip daddr ${address}${except('saddr', peers(ingress.flatMap((rule) => rule.fromEndpoints)))} drop`]
        : []),
      ...(egress.length
        ? [`ip saddr ${address}${except('daddr', peers(egress.flatMap((rule) => rule.toEndpoints)))} drop`]
        : []),
    ]
  })
  return [
    'table ip cilium_policies',
    'delete table ip cilium_policies',
    'table ip cilium_policies {',
    ' chain pods {',
    '  type filter hook forward priority 0; policy accept;',
    '  ct state established,related accept',
    ...rules.map((rule) => `  ${rule}`),
    ' }',
    '}',
    '',
  ].join('\n')
}

const except = (side: 'saddr' | 'daddr', addresses: readonly string[]) =>
  addresses.length ? ` ip ${side} != { ${[...new Set(addresses)].join(', ')} }` : ''
