import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { hasEnded } from './state-directory.ts'

// What host-resources.sh and uplink.sh note while a cloud runs, and delete once they have restored the host. Every user can read it.

/** Has a file for each cloud with cgroups, named like its state directory. */
export const HOLDERS = '/run/rke2-local-cloud/holders'

/** The entries of a directory; none if it is missing or closed to this user. */
export function entriesOf(directory: string): string[] {
  try {
    return readdirSync(directory)
  } catch {
    return []
  }
}

/** Clouds that have ended without returning their cgroups. */
export const staleHolders = (): string[] => entriesOf(HOLDERS).filter(hasEnded)

const hasUplinkRules = () => existsSync(`/run/rke2-local-cloud-uplink.${statSync('/proc/self/ns/net').ino}`)

/** The clouds' links. Each is named after the process that would remove it. */
const uplinks = (): string[] => readFileSync('/proc/self/net/dev', 'utf8').match(/\brke2up\d+(?=:)/g) ?? []

/** Whether the firewall rules for internet access exist, and no cloud has a link that uses them. */
export const hasStaleUplink = (): boolean => hasUplinkRules() && !uplinks().length

/** The links that keep those rules, although their clouds were killed. None while a running cloud needs the rules. */
export function lingeringUplinks(): string[] {
  const links = hasUplinkRules() ? uplinks() : []
  return links.some((link) => existsSync(`/proc/${link.replace('rke2up', '')}`)) ? [] : links
}
