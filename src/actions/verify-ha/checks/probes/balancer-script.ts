import * as z from 'zod'
import type { BalancerState } from '../../../../platform/balancer/balancer.ts'
import { defineScript, end } from '../../../../platform/nodes/define-script.ts'
import body from '../scripts/check-balancer.sh'

const balancerProbe = z.object({
  from: z.string(),
  addresses: z.array(
    z.object({
      ip: z.string(),
      /** HTTP status of 6443 /readyz over verified TLS, with the kubelet's certificate; 0 if there was no answer. */
      api: z.number(),
      /** HTTP status of 9345 /ping over verified TLS; 0 if there was no answer. */
      supervisor: z.number(),
      error: z.string(),
    }),
  ),
  connections: z.number(),
  refused: z.number(),
  /** Distinct serving certificates: each server has its own, so this is how many servers answered. */
  certificates: z.number(),
  end,
})
export type BalancerProbe = z.output<typeof balancerProbe>

/** Connects until `servers` different servers have answered, at most `connections` times. */
export const balancerScript = (
  { dnsName, addresses }: Pick<BalancerState, 'dnsName' | 'addresses'>,
  { servers, connections }: { servers: number; connections: number },
) =>
  defineScript({
    name: 'check-balancer',
    body,
    settings: {
      BALANCER: dnsName,
      ADDRESSES: addresses.join(' '),
      SERVERS: String(servers),
      CONNECTIONS: String(connections),
    },
    answer: balancerProbe,
    timeoutSeconds: 180,
  })
