import { X509Certificate } from 'node:crypto'
import { parse, stringify } from 'yaml'
import * as z from 'zod'

const named = { name: z.string() }

/** The part of RKE2's kubeconfig that is used: a cluster, and a user with a certificate. The rest is kept as it is. */
const kubeconfigSchema = z.looseObject({
  clusters: z.array(
    z.object({
      ...named,
      cluster: z.looseObject({ server: z.string(), 'certificate-authority-data': z.string() }),
    }),
  ),
  users: z.array(
    z.object({
      ...named,
      user: z.looseObject({ 'client-certificate-data': z.string(), 'client-key-data': z.string() }),
    }),
  ),
  contexts: z.array(z.looseObject(named)),
})

type Kubeconfig = z.output<typeof kubeconfigSchema>

/** How to reach an API server as the administrator. */
export interface ApiAddress {
  /** https://NAME:PORT */
  readonly server: string
  /** PEM of the cluster's CA, and of the administrator's certificate and key. */
  readonly ca: string
  readonly cert: string
  readonly key: string
}

const decodeBase64 = (base64: string) => Buffer.from(base64, 'base64').toString()

/** @throws Error if the text is not a kubeconfig with certificates */
export function apiAddress(kubeconfig: string): ApiAddress {
  const { clusters, users } = kubeconfigSchema.parse(parse(kubeconfig))
  const [{ cluster } = { cluster: undefined }] = clusters
  const [{ user } = { user: undefined }] = users
  if (!cluster || !user) throw new Error('the kubeconfig has no cluster or no user')
  return {
    server: cluster.server,
    ca: decodeBase64(cluster['certificate-authority-data']),
    cert: decodeBase64(user['client-certificate-data']),
    key: decodeBase64(user['client-key-data']),
  }
}

/** When RKE2 starts, it renews the certificates that have fewer days left, but never authorities (CertificateRenewDays of k3s). */
export const RENEW_DAYS = 120

/**
 * When the administrator's certificate ends, if that is soon enough for RKE2 to renew it. Both times are in milliseconds since the epoch.
 * Undefined also if the text has no readable certificate: whoever connects with it reports that.
 */
export function impendingExpiry(kubeconfig: string, now: number): number | undefined {
  try {
    const endsAt = Date.parse(new X509Certificate(apiAddress(kubeconfig).cert).validTo)
    return endsAt - now < RENEW_DAYS * 86_400_000 ? endsAt : undefined
  } catch {
    return undefined
  }
}

/**
 * A kubeconfig for the cluster at `server`. Its context is named after the cluster, and is the current one. The contexts of `others`,
 * an earlier result of this function, are kept.
 */
export function localKubeconfig(
  kubeconfig: string,
  { name, server, others }: { name: string; server: string; others?: string | undefined },
): string {
  const own = kubeconfigSchema.parse(parse(kubeconfig))
  const before: Kubeconfig | undefined =
    others === undefined ? undefined : kubeconfigSchema.parse(parse(others))
  const rest = <T extends { name: string }>(all: readonly T[] = []) => all.filter((one) => one.name !== name)
  return stringify({
    apiVersion: 'v1',
    kind: 'Config',
    clusters: [{ name, cluster: { ...own.clusters[0]?.cluster, server } }, ...rest(before?.clusters)],
    users: [{ name, user: own.users[0]?.user }, ...rest(before?.users)],
    contexts: [{ name, context: { cluster: name, user: name } }, ...rest(before?.contexts)],
    'current-context': name,
  })
}
