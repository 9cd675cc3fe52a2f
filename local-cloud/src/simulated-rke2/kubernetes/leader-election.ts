import * as z from 'zod'
import { microTime, type Scale, sleep } from '../timing.ts'
import { type ApiClient, ApiError, type KubernetesObject } from './api-client.ts'
import { collectionPath, createIfMissing, find } from './resources.ts'

const lease = z.looseObject({
  metadata: z.looseObject({ name: z.string(), resourceVersion: z.string() }),
  spec: z
    .looseObject({
      holderIdentity: z.string().optional(),
      leaseDurationSeconds: z.number().optional(),
      renewTime: z.string().optional(),
      leaseTransitions: z.number().optional(),
    })
    .optional(),
})

// RKE2's own leases last 45 s (as observed on v1.35.0+rke2r1); wrangler renews them after a third of that time.
const LEASE_SECONDS = 45
const LEASES = collectionPath('coordination.k8s.io/v1', 'Lease', 'kube-system')

export interface Leadership {
  held: boolean
}

/**
 * Takes part in the leader election for the lease `name` in kube-system until `signal` is aborted. `held` is true while it leads.
 * Like client-go, measures the time since the last renewal with the local clock, so the nodes' clocks may differ.
 */
export function runLeaderElection(
  api: ApiClient,
  name: string,
  holder: string,
  scale: Scale,
  signal: AbortSignal,
  leaseSeconds = LEASE_SECONDS,
): Leadership {
  const state = { held: false, seen: '', seenAt: 0 }
  const durationMs = scale(leaseSeconds, 6_000)
  const attempt = async () => {
    const found = await find(api, `${LEASES}/${name}`)
    if (!found) {
      await createIfMissing(api, LEASES, fresh(name, holder, durationMs))
      return
    }
    const { metadata, spec = {} } = lease.parse(found)
    const mine = spec.holderIdentity === holder
    if (!mine && spec.renewTime !== state.seen) {
      state.seen = spec.renewTime ?? ''
      state.seenAt = performance.now()
    }
    const expired = performance.now() - state.seenAt > durationMs
    if (!mine && spec.holderIdentity && !expired) {
      state.held = false
      return
    }
    const transitions = (spec.leaseTransitions ?? 0) + (mine ? 0 : 1)
    await api.request('PUT', `${LEASES}/${name}`, {
      ...found,
      metadata: { ...found.metadata, resourceVersion: metadata.resourceVersion },
      spec: {
        ...spec,
        holderIdentity: holder,
        renewTime: microTime(),
        leaseTransitions: transitions,
        ...(mine ? {} : { acquireTime: microTime() }),
      },
    })
    state.held = true
  }
  void (async () => {
    while (!signal.aborted) {
      try {
        await attempt()
      } catch (error) {
        if (!(error instanceof ApiError)) throw error
        // After a conflict another candidate leads. Without a connection the leader is unknown.
        state.held = false
      }
      await sleep(Math.max(durationMs / 3, 500))
    }
  })()
  return state
}

function fresh(name: string, holder: string, durationMs: number): KubernetesObject {
  return {
    apiVersion: 'coordination.k8s.io/v1',
    kind: 'Lease',
    metadata: { name, namespace: 'kube-system' },
    spec: {
      holderIdentity: holder,
      leaseDurationSeconds: Math.ceil(durationMs / 1000),
      acquireTime: microTime(),
      renewTime: microTime(),
      leaseTransitions: 0,
    },
  }
}
