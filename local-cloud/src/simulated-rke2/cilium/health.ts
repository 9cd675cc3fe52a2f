import { get } from 'node:http'
import { healthAddressOf } from '../kubelet/sandbox.ts'
import { type Scale, sleep } from '../timing.ts'
import type { PeerNode } from './datapath.ts'

export const HEALTH_PORT = 4240
// Cilium's timeout (pkg/health/probe).
const PROBE_LIMIT_SECONDS = 10
// Results are published when a round starts, and at this interval (pkg/health/server).
const SHOW_SECONDS = 60

/** A path as printed by cilium-health: only the address before the first probe, and no status after a successful one. */
interface PathStatus {
  ip: string
  /** Latency in nanoseconds. */
  http?: { lastProbed: string; latency?: number; status?: string }
}

interface HealthStatus {
  local: { name: string }
  /** Null until the first results. */
  nodes:
    | {
        name: string
        host: { 'primary-address': PathStatus }
        'health-endpoint': { 'primary-address': PathStatus }
      }[]
    | null
  /** When the last round began. */
  timestamp: string
}

/** Duration of a round, in which each address is probed once, one after another (Cilium's ClusterSizeDependantInterval). */
export const roundSeconds = (addresses: number): number => 60 * Math.log1p(addresses)

interface ProberOptions {
  nodeName: string
  /** The known nodes, including this one. */
  known(): readonly PeerNode[]
  scale: Scale
  signal: AbortSignal
}

/**
 * Probes every known node in turn, at its own address and at its endpoint in the pod network, with Cilium's long intervals. The results of a round
 * are published only when the next one starts.
 * @returns the status shown by `cilium-health status`, with or without `--probe`
 */
export function startProber({ nodeName, known, scale, signal }: ProberOptions): () => HealthStatus {
  const results = new Map<string, PathStatus>()
  let latest: HealthStatus = { local: { name: nodeName }, nodes: null, timestamp: new Date().toISOString() }
  const publish = (timestamp = latest.timestamp) => {
    const at = (ip: string) => ({ 'primary-address': results.get(ip) ?? { ip } })
    const nodes = known().map(({ name, ip, podCidr }) => ({
      name,
      host: at(ip),
      'health-endpoint': at(healthAddressOf(podCidr)),
    }))
    latest = { ...latest, nodes, timestamp }
  }
  const probeAddress = async (ip: string) =>
    results.set(ip, await probe(ip, scale(PROBE_LIMIT_SECONDS, 1_000)))
  const goRound = async () => {
    while (!signal.aborted) {
      const addresses = known().flatMap(({ ip, podCidr }) => [ip, healthAddressOf(podCidr)])
      const pause = scale(roundSeconds(addresses.length)) / addresses.length
      for (const address of addresses) {
        if (signal.aborted) return
        void probeAddress(address)
        await sleep(pause)
      }
      publish(new Date().toISOString())
    }
  }
  const showing = setInterval(publish, scale(SHOW_SECONDS))
  signal.addEventListener('abort', () => clearInterval(showing), { once: true })
  void goRound()
  return () => latest
}

function probe(ip: string, limitMs: number): Promise<PathStatus> {
  const started = process.hrtime.bigint()
  const lastProbed = new Date().toISOString()
  const url = `http://${ip}:${HEALTH_PORT}/hello`
  return new Promise((resolve) => {
    const fail = (status: string) => resolve({ ip, http: { lastProbed, status } })
    const call = get(url, { agent: false, signal: AbortSignal.timeout(limitMs) }, (response) => {
      response.resume()
      if (response.statusCode === 200)
        resolve({ ip, http: { lastProbed, latency: Number(process.hrtime.bigint() - started) } })
      else fail(`HTTP ${response.statusCode ?? 0}`)
    })
    call.once('error', (error) =>
      fail(
        error.name === 'AbortError'
          ? `Get "${url}": context deadline exceeded (Client.Timeout exceeded while awaiting headers)`
          : `Get "${url}": ${error.message}`,
      ),
    )
  })
}

/** Whether the last probe succeeded. */
export const reachable = ({ http }: PathStatus): boolean => http?.latency !== undefined
