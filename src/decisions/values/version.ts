import * as z from 'zod'

/** The parsed input `rke2-version`. */
export type RequestedVersion = { channel: string } | { exact: string }

const EXACT = /^v\d+\.\d+\.\d+(-rc\d+)?\+rke2r\d+$/

/** A version as a node reports it; empty if it is anything else. It becomes part of URLs, outputs and reports. */
export const reportedVersion = z
  .string()
  .regex(/^v\d+\.\d+\.\d+[\w.+-]{0,40}$/)
  .catch('')

const CHANNEL = /^(stable|latest|testing|v\d+\.\d+)$/

// Image tags have a hyphen for the plus, and URLs %2B. A minor of one digit is what YAML leaves of 1.40.
const SPELLING = /^v?(1\.\d{2,})(?:(\.\d+(?:-rc\d+)?)(?:(?:[+-]|%2b)(rke2r\d+))?)?$/

/** RKE2's own spelling of a version. A version of Kubernetes means its first revision. Other text is returned as it is. */
export function normalizeVersion(text: string): string {
  const [, minor, patch, revision = 'rke2r1'] = SPELLING.exec(text.toLowerCase()) ?? []
  if (!minor) return text
  return patch ? `v${minor}${patch}+${revision}` : `v${minor}`
}

/** What is wrong with a normalized version, or undefined. */
export function versionFault(text: string): string | undefined {
  if (EXACT.test(text) || CHANNEL.test(text)) return undefined
  if (/^1\.\d$/.test(text))
    return `"${text}" is not a version. YAML reads ${text}0 as ${text}, so write v${text}0`
  // Such as kindest/node:v1.35.0, v1.35.0-k3s1 or 1.35.x.
  const [inside] = /(?<![\d.])1\.\d{2,}(\.\d+)?/.exec(text) ?? []
  if (inside) return `"${text}" is not a version of RKE2: use ${normalizeVersion(inside)}`
  return `"${text}" is not a version: use stable, latest, a minor version such as v1.35, or an exact version such as v1.35.4+rke2r1`
}

/** The input `rke2-version`. Editors take 1.35 for a number, and a workflow passes 1.40 as 1.4. */
export const versionInput = z
  .union([z.string(), z.number()], { error: 'must be a version, such as v1.35' })
  .transform((value, context) => {
    const version = normalizeVersion(String(value))
    const fault = versionFault(version)
    if (fault) context.addIssue(fault)
    return version
  })

/** The text must be valid: see `versionFault`. */
export function parseVersion(text: string): RequestedVersion {
  return EXACT.test(text) ? { exact: text } : { channel: text }
}

/** Whether the requested version can never have been resolved to `version`. For stable and latest that is unknown. */
export function excludes(text: string, version: string): boolean {
  if (EXACT.test(text)) return text !== version
  return /^v\d/.test(text) && !version.startsWith(`${text}.`)
}

/** The version in the URL that a release channel redirects to: …/releases/tag/v1.35.4%2Brke2r1. */
export function versionInRedirect(location: string): string | undefined {
  const last = decodeURIComponent(location.replace(/\/+$/, '').split('/').at(-1) ?? '')
  return EXACT.test(last) ? last : undefined
}

/** RKE2's releases, as VERSION/FILE. */
export const RELEASES = 'https://github.com/rancher/rke2/releases/download'

/** URL of the files of one version. GitHub needs + as %2B. */
export const artifactsUrl = (artifactUrl: string, version: string) =>
  `${artifactUrl}/${version.replaceAll('+', '%2B')}`

// Loopback, and the mirror of the local cloud.
const ON_THIS_MACHINE = /^(localhost|127\.[\d.]+|mirror\.local-cloud\.internal)$/

/** Whether the URL is RKE2's or the local cloud's. That of a user's mirror may hold a secret. */
export const isPublicSource = (artifactUrl: string): boolean =>
  artifactUrl === RELEASES || ON_THIS_MACHINE.test(new URL(artifactUrl).hostname)

/** The checksums come from the same mirror as the files, so they show damage, but not tampering. */
export function plainHttpWarning(artifactUrl: string): string | undefined {
  const { protocol, hostname } = new URL(artifactUrl)
  if (protocol !== 'http:' || ON_THIS_MACHINE.test(hostname)) return undefined
  return `artifact-url: ${hostname} is used without TLS, so anyone between it and the nodes can replace RKE2 and its checksums. Use https://.`
}
