import { type Address, type Application, findApplication } from '../../decisions/workloads/application.ts'
import { currentCloud } from '../../platform/aws/cloud.ts'
import { readWorkloads } from '../../platform/nodes/read-workloads.ts'
import { firstLineOf } from '../../runtime/errors.ts'
import { DETAIL } from '../../runtime/events.ts'
import { type Probe, waitFor } from '../../runtime/wait-for.ts'
import type { CheckContext } from '../checks/probes/check-context.ts'

const QUERY = { logsOf: [], maxLines: 0, maxPacked: 0, withinSeconds: 30, withTraffic: false }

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

/**
 * Finds the pods behind `probe`, and waits until they are ready. At the deadline it returns them as they are.
 * @returns undefined if they are unknown
 */
export async function awaitApplication(
  context: CheckContext,
  withinSeconds: number,
): Promise<Application | undefined> {
  const { probe, runner, signal, log } = context
  if (!probe) return undefined
  const address = await addressOf(context, probe)
  const servers = (await context.nodes()).servers.filter(({ state }) => state === 'running').slice(0, 1)
  return waitFor({
    ...context,
    what: `the pods behind ${probe}`,
    withinSeconds,
    next: '',
    probe: async (secondsLeft): Promise<Probe<Application | undefined>> => {
      try {
        const found = findApplication(await readWorkloads(runner, servers, QUERY, signal), address)
        return found && !found.isReady && secondsLeft ? { notYet: 'not all are ready' } : { done: found }
      } catch (error) {
        signal.throwIfAborted()
        log.info(`the pods could not be listed: ${firstLineOf(error)}`, DETAIL)
        return { done: undefined }
      }
    },
  })
}
