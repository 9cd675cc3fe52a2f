import { randomInt } from 'node:crypto'
import type { KubeObject } from '../kubernetes.ts'
import { notServed } from './api-error.ts'

const clusterIpOf = ({ spec }: KubeObject) => (spec as { clusterIP?: string } | undefined)?.clusterIP

// The first addresses are for the API and for DNS.
const RESERVED = 16

/** Gives a new Service one of the first 256 addresses of the range: a random one, as another server may do the same. @throws ApiError 501 if none is free */
export function withClusterIp(
  service: KubeObject,
  others: readonly KubeObject[],
  range = '10.43.0.0/16',
): KubeObject {
  if (clusterIpOf(service)) return service
  const taken = others.map(clusterIpOf)
  const free = Array.from({ length: 255 }, (_, last) => range.replace(/\d+\/\d+$/, String(last)))
    .slice(RESERVED)
    .filter((address) => !taken.includes(address))
  if (!free.length) throw notServed(`more than ${others.length} Services`)
  return { ...service, spec: { ...(service.spec as object), clusterIP: free[randomInt(free.length)] } }
}
