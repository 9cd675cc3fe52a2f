import type { CheckContext } from '../../actions/verify-ha/checks/probes/check-context.ts'
import { currentCloud } from '../../platform/aws/cloud.ts'
import type { Address } from '../diagnosis/application.ts'

/** Where nodes connect for a URL. With `cloud: local`, a port of `expose` on the runner's loopback stands for the load balancer's. */
export async function addressOf(context: CheckContext, probe: string): Promise<Address & { host: string }> {
  const url = new URL(probe)
  const port = Number(url.port || (url.protocol === 'https:' ? 443 : 80))
  const { dnsName: host = '' } = (await context.balancer()) ?? {}
  const isLoopback = host && ['localhost', '127.0.0.1'].includes(url.hostname)
  const relays = (isLoopback && (await currentCloud().findRelays?.(host))) || {}
  const [mapped] = Object.entries(relays).find(([, relay]) => relay.endsWith(`:${port}`)) ?? []
  return mapped
    ? { url, host, port: Number(mapped), isBalancer: true }
    : { url, host: url.hostname, port, isBalancer: url.hostname === host.toLowerCase() }
}
