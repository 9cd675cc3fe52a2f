import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import * as z from 'zod'
import { paths } from '../paths.ts'

// k3s-io/k3s, pkg/agent/loadbalancer/config.go.
const saved = z.object({ ServerURL: z.string(), ServerAddresses: z.array(z.string()) })

const fileOf = (name: string) => join(paths.agent, 'etc', `${name}.json`)

/** The servers that a load balancer knew before a restart. None if `first`, the server from the configuration, has changed since. */
export function readSavedServers(name: string, first: string): string[] {
  try {
    const { ServerURL, ServerAddresses } = saved.parse(JSON.parse(readFileSync(fileOf(name), 'utf8')))
    return ServerURL === `https://${first}` ? ServerAddresses : []
  } catch {
    // RKE2 ignores a missing or damaged file too.
    return []
  }
}

export function saveServers(name: string, first: string, addresses: readonly string[]): void {
  mkdirSync(dirname(fileOf(name)), { recursive: true })
  writeFileSync(fileOf(name), JSON.stringify({ ServerURL: `https://${first}`, ServerAddresses: addresses }))
}
