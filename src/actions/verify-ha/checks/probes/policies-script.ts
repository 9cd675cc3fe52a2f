import * as z from 'zod'
import { defineScript, end, pythonProgram } from '../../../../platform/nodes/define-script.ts'
import enforcementBody from '../scripts/check-enforcement.py'
import policiesBody from '../scripts/check-policies.py'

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

/** What the policy allows between the pods. `other` is the node's usual test pod. */
export const ROUTES = [
  { from: 'production-1', to: 'production-2', allowed: true },
  { from: 'other', to: 'production-1', allowed: false },
  { from: 'production-1', to: 'other', allowed: false },
] as const

const policiesProbe = z.object({
  /** Whether each of `ROUTES` works. */
  connected: z.array(z.boolean()),
  end,
})
export type PoliciesProbe = z.output<typeof policiesProbe>

/** Runs on the node with the three pods. */
export const policiesScript = (namespace: string, addresses: Record<(typeof ROUTES)[number]['to'], string>) =>
  defineScript({
    name: 'check-policies',
    body: pythonProgram(policiesBody),
    settings: {
      NAMESPACE: namespace,
      ROUTES: JSON.stringify(ROUTES.map(({ from, to }) => [addresses[from], addresses[to]])),
      ALLOWED: JSON.stringify(ROUTES.map(({ allowed }) => allowed)),
    },
    answer: policiesProbe,
    timeoutSeconds: 40,
  })

// Nothing listens on these two ports, so "connection refused" shows that the policy let a connection through.
const ALLOWED_PORT = '61081'
const DENIED_PORT = '61082'

/** Blocks DENIED_PORT. Each node enforces this policy for its own test pod. As a deny rule, it wins over the user's policies. */
export const PORT_POLICY = {
  apiVersion: 'cilium.io/v2',
  kind: 'CiliumNetworkPolicy',
  spec: {
    endpointSelector: { matchLabels: { env: 'other' } },
    enableDefaultDeny: { egress: false, ingress: false },
    egressDeny: [{ toEntities: ['all'], toPorts: [{ ports: [{ port: DENIED_PORT, protocol: 'TCP' }] }] }],
  },
}

/** Runs on nodes, each of which has a test pod with one of `addresses`. It answers which of the two ports that pod has reached at `target`. */
export const enforcementScript = (namespace: string, addresses: readonly string[], target: string) =>
  defineScript({
    name: 'check-enforcement',
    body: pythonProgram(enforcementBody),
    settings: {
      NAMESPACE: namespace,
      ADDRESSES: addresses.join(' '),
      TARGET: target,
      ALLOWED_PORT,
      DENIED_PORT,
    },
    answer: z.object({ allowed: z.boolean(), denied: z.boolean(), end }),
    timeoutSeconds: 40,
  })
