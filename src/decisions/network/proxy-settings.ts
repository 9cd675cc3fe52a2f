import type { ClusterSpec } from '../../settings/table/spec.ts'
import { parseNodeProxy } from '../../settings/values/node-proxy.ts'
import { PRIVATE_RANGES } from '../values/private-host.ts'
import { AGENT_SERVICES, isInS3 } from './egress.ts'

export type ProxySpec = Pick<
  ClusterSpec,
  'nodeProxy' | 'nodeCa' | 'createEndpoints' | 'artifactUrl' | 'clusterCidr' | 'serviceCidr'
>

// Python and older versions of curl know no ranges, so the loopback and metadata addresses are listed one by one.
const ALWAYS_DIRECT = ['localhost', '127.0.0.1', '169.254.169.254', '.svc', ...PRIVATE_RANGES]

/**
 * Whether the SSM agent of an EC2 instance depends on the proxy. It learns of the proxy from user data, which anyone who may read the
 * account can read. So a proxy that needs a login is only for what follows the agent's first command.
 */
export function isAgentBehindProxy({ nodeProxy, createEndpoints }: ProxySpec): boolean {
  const { url, hasLogin } = parseNodeProxy(nodeProxy)
  return Boolean(url) && !hasLogin && !createEndpoints
}

/** The hosts that an EC2 instance reaches through VPC endpoints. */
export function endpointHosts(spec: ProxySpec, region: string): string[] {
  if (isAgentBehindProxy(spec)) return []
  const domain = region.startsWith('cn-') ? 'amazonaws.com.cn' : 'amazonaws.com'
  const mirror = spec.createEndpoints && isInS3(spec.artifactUrl) ? [new URL(spec.artifactUrl).hostname] : []
  return [...[...AGENT_SERVICES, 'ec2messages'].map((service) => `${service}.${region}.${domain}`), ...mirror]
}

/** The settings of lib/proxy.sh. @param addresses the names, addresses and ranges of the cluster's machines, load balancer and VPC endpoints */
export function proxySettings(spec: ProxySpec, addresses: readonly string[] = []) {
  const { url, direct } = parseNodeProxy(spec.nodeProxy)
  const own = [spec.clusterCidr, spec.serviceCidr, ...addresses]
  const hosts = new Set([...ALWAYS_DIRECT, ...own, ...direct])
  return { PROXY_URL: url, DIRECT_HOSTS: [...hosts].join(','), CERTIFICATES: spec.nodeCa }
}

export type ProxySettings = ReturnType<typeof proxySettings>
