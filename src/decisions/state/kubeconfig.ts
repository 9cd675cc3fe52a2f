import { X509Certificate } from 'node:crypto'
import * as z from 'zod'
import { attempt } from '../../runtime/attempt.ts'
import { goScalar } from '../values/go-scalar.ts'
import { writeYaml } from '../values/write-yaml.ts'
import { yamlValue } from '../values/yaml-object.ts'

/** How to reach an API server as the administrator. Nothing else of a node's kubeconfig is used, because other fields run programs and read files. */
export interface ApiAddress {
  /** https://NAME:PORT */
  readonly server: string
  /** PEM of the cluster's CA, and of the administrator's certificate and key. */
  readonly ca: string
  readonly cert: string
  readonly key: string
}

/** Base64 of PEM, reduced to the blocks with a matching label. */
function pem(label: string) {
  const block = new RegExp(`-----BEGIN (${label})-----\\r?\\n[A-Za-z0-9+/=\\r\\n]+-----END \\1-----`, 'g')
  return z
    .base64()
    .transform((base64) => Buffer.from(base64, 'base64').toString().match(block) ?? [])
    .refine((blocks) => blocks.length > 0)
    .transform((blocks) => `${blocks.join('\n')}\n`)
}

const storedKubeconfig = z.object({
  clusters: z.tuple([
    z.object({
      cluster: z.object({
        server: z.string().regex(/^https:\/\/(?:[A-Za-z0-9][A-Za-z0-9.-]{0,252}|\[[0-9a-f:]{2,39}\]):6443$/),
        'certificate-authority-data': pem('CERTIFICATE'),
      }),
    }),
  ]),
  users: z.tuple([
    z.object({
      user: z.object({
        'client-certificate-data': pem('CERTIFICATE'),
        'client-key-data': pem('(?:EC |RSA )?PRIVATE KEY'),
      }),
    }),
  ]),
})

/**
 * Reads the kubeconfig that a node has stored.
 * @throws Error that names the invalid fields. It never quotes the text, which has a key
 */
export function parseKubeconfig(text: string): ApiAddress {
  const { data, error } = storedKubeconfig.safeParse(parseYaml(text))
  if (!data) {
    const fields = new Set(error.issues.map(({ path }) => path.findLast((key) => typeof key === 'string')))
    throw new Error(fields.has(undefined) ? 'it is not a kubeconfig' : `invalid ${[...fields].join(', ')}`)
  }
  const [[{ cluster }], [{ user }]] = [data.clusters, data.users]
  if (!URL.canParse(cluster.server)) throw new Error('invalid server')
  return {
    server: cluster.server,
    ca: cluster['certificate-authority-data'],
    cert: user['client-certificate-data'],
    key: user['client-key-data'],
  }
}

/** Undefined if it is not YAML. The parser's message is left out, because it may quote the text, which has a key. */
function parseYaml(text: string): unknown {
  const read = yamlValue(text, goScalar)
  return 'value' in read ? read.value : undefined
}

/** When RKE2 starts, it renews the certificates that have fewer days left, but never authorities (CertificateRenewDays of k3s). */
export const RENEW_DAYS = 120

/**
 * When the administrator's certificate ends, if that is soon enough for RKE2 to renew it. Both times are in milliseconds since the epoch.
 * Also undefined if the certificate is unreadable: the code that connects with it reports that.
 */
export function impendingExpiry({ cert }: Pick<ApiAddress, 'cert'>, now: number): number | undefined {
  const endsAt = attempt(() => Date.parse(new X509Certificate(cert).validTo)) ?? Infinity
  return endsAt - now < RENEW_DAYS * 86_400_000 ? endsAt : undefined
}

export interface KubeconfigOptions {
  /** The name of the cluster, the user and the context. RKE2 calls them `default`. */
  readonly name?: string
  /** An earlier result, whose other contexts are kept with whatever the job has changed in them. Never text from a node. */
  readonly others?: string | undefined
  /** Further fields of the cluster. */
  readonly route?: { readonly 'proxy-url'?: string; readonly 'tls-server-name'?: string }
}

const entries = z.array(z.looseObject({ name: z.string() })).catch([])
const earlierKubeconfig = z.object({ clusters: entries, users: entries, contexts: entries })

export const toBase64 = (text: string): string => Buffer.from(text).toString('base64')

/** Builds every kubeconfig that the runner writes. The new context is the current one. */
export function formatKubeconfig(
  { server, ca, cert, key }: ApiAddress,
  { name = 'default', others, route }: KubeconfigOptions = {},
): string {
  const before = earlierKubeconfig.parse(others === undefined ? {} : parseYaml(others))
  const rest = <T extends { name: string }>(all: readonly T[]) => all.filter((one) => one.name !== name)
  const cluster = { server, ...route, 'certificate-authority-data': toBase64(ca) }
  const user = { 'client-certificate-data': toBase64(cert), 'client-key-data': toBase64(key) }
  return writeYaml({
    apiVersion: 'v1',
    kind: 'Config',
    clusters: [{ name, cluster }, ...rest(before.clusters)],
    users: [{ name, user }, ...rest(before.users)],
    // Without a namespace, kubectl on a runner that is a pod takes that pod's (kubernetes/client-go, tools/clientcmd/merged_client_builder.go).
    contexts: [
      { name, context: { cluster: name, user: name, namespace: 'default' } },
      ...rest(before.contexts),
    ],
    'current-context': name,
  })
}
