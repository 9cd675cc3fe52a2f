import { createHash, randomUUID } from 'node:crypto'
import { microTime, stretch } from '../timing.ts'
import { NAMESPACE, newLease } from './leases.ts'
import type { Objects } from './store/objects.ts'
import { builtin } from './store/resources.ts'

/** `apiserver-` and a base32 hash of the host name with 26 letters, as in k8s.io/apiserver. */
export function apiServerLeaseName(hostname: string): string {
  const alphabet = 'abcdefghijklmnopqrstuvwxyz234567'
  const bits = [...createHash('sha256').update(hostname).digest().subarray(0, 16)]
    .map((byte) => byte.toString(2).padStart(8, '0'))
    .join('')
  const letters = bits.match(/.{1,5}/g) ?? []
  return `apiserver-${letters.map((five) => alphabet[Number.parseInt(five.padEnd(5, '0'), 2)]).join('')}`
}

/** API servers renew their identity lease every 10 s. It expires after an hour. */
const IDENTITY_RENEW_MS = 10_000
const IDENTITY_SECONDS = 3_600

/** Maintains the API server's identity lease, by which clients can count API servers. */
export async function keepIdentityLease(
  objects: Objects,
  hostname: string,
  speed: number,
  signal: AbortSignal,
): Promise<void> {
  const resource = builtin('leases')
  const name = apiServerLeaseName(hostname)
  const holderIdentity = `${name}_${randomUUID()}`
  const labels = { 'apiserver.kubernetes.io/identity': 'kube-apiserver', 'kubernetes.io/hostname': hostname }
  const spec = () => ({ holderIdentity, leaseDurationSeconds: IDENTITY_SECONDS, renewTime: microTime() })
  const renew = () =>
    objects
      .update({ resource, namespace: NAMESPACE, name }, (lease) => ({ ...lease, spec: spec() }))
      .catch(() =>
        objects.create(resource, { ...newLease(name), metadata: { name, labels }, spec: spec() }, NAMESPACE),
      )
  // Like Kubernetes 1.35, deletes the lease of the previous run first, so that it doesn't count as a running server.
  await objects.delete({ resource, namespace: NAMESPACE, name }).catch(() => undefined)
  while (!signal.aborted) {
    const isRenewed = await renew().then(
      () => true,
      () => false,
    )
    const pause = isRenewed ? Math.max(IDENTITY_RENEW_MS / speed, stretch(2_000)) : 300
    await new Promise((resolve) => setTimeout(resolve, pause))
  }
}
