/** A network policy: pods with this label reach one another in their namespace, and nothing else. actions/verify-ha/README.md has it too. */
export const ISOLATION_POLICY = {
  apiVersion: 'cilium.io/v2',
  kind: 'CiliumNetworkPolicy',
  metadata: { name: 'edge-cluster-isolation' },
  spec: {
    endpointSelector: { matchLabels: { env: 'production' } },
    ingress: [{ fromEndpoints: [{ matchLabels: { env: 'production' } }] }],
    egress: [{ toEndpoints: [{ matchLabels: { env: 'production' } }] }],
  },
}
