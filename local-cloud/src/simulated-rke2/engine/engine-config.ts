import * as z from 'zod'

const path = z.string().min(1)

/** The configuration file of `rke2 engine --config FILE`. Certificates and keys are paths of PEM files. */
export const EngineConfig = z.strictObject({
  /** The machine's host name, used in the holder identity of leases as upstream does. */
  hostname: z.string().min(1),
  bindAddress: z.string().default('0.0.0.0'),
  port: z.int().min(0).max(65_535),
  tls: z.strictObject({ cert: path, key: path, clientCa: path }),
  kubeletClient: z.strictObject({ cert: path, key: path, ca: path }),
  etcd: z.strictObject({ endpoint: z.url(), ca: path, cert: path, key: path }),
  clusterCidr: z.cidrv4(),
  serviceCidr: z.cidrv4().optional(),
  version: z.string().regex(/^v\d+\.\d+\.\d+/),
  /** How many times shorter waits are than in real Kubernetes. */
  speed: z.number().positive(),
})

export type EngineConfig = z.output<typeof EngineConfig>
