import { DEFAULT_RELEASE } from '../../../local-cloud/src/host/releases/known-releases.ts'
import { DEFAULT_MINOR } from '../../../src/decisions/rke2/default-minor.ts'
import { pemOf } from '../../decisions/state/stored-kubeconfig.ts'
import { votersOf } from '../nodes/kubernetes.ts'
import type { Fleet } from '../nodes/machine.ts'
import type { Request, Response } from '../process/current.ts'

const CHANNELS = {
  'v1.34': 'v1.34.6+rke2r1',
  'v1.35': 'v1.35.4+rke2r1',
  'v1.36': 'v1.36.2+rke2r1',
  [DEFAULT_MINOR]: DEFAULT_RELEASE,
  stable: DEFAULT_RELEASE,
  latest: DEFAULT_RELEASE,
}

export const versionOf = (channel: string): string => CHANNELS[channel] ?? channel

/** Answers what is not for AWS: RKE2's channels and releases, and the API of a cluster. */
export function answerOthers(fleet: Fleet, { host, path, ca }: Request): Response {
  if (path.includes('/channels/'))
    return { status: 302, headers: { location: `/releases/tag/${versionOf(path.replace(/.*\//, ''))}` } }
  // For `address-url`: /address/192.0.2.7
  if (path.startsWith('/address/')) return { status: 200, body: path.replace('/address/', '') }
  if (path.includes('/sha256sum-')) return { status: 200 }
  if (path !== '/readyz')
    throw Object.assign(new Error(`getaddrinfo ENOTFOUND ${host}`), { code: 'ENOTFOUND' })
  if (
    Object.values(fleet.datastores).some(
      (one) => pemOf('CERTIFICATE', one.ca) === ca && votersOf(fleet, one).length,
    )
  )
    return { status: 200 }
  throw new Error('no API with that certificate answers')
}
