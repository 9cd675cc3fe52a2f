import { isAgentBehindProxy, type ProxySpec, proxySettings } from '../../decisions/network/proxy-settings.ts'
import { artifactsUrl, isPublicSource } from '../../decisions/values/version.ts'
import { exportLines } from '../../runtime/quote.ts'
import { linkShell } from './lib/link.ts'
import boot from './scripts/rke2/boot.sh'
import bootBehindProxy from './scripts/rke2/boot-behind-proxy.sh'

// EC2's limit, before base64.
const MAX_USER_DATA = 16_384

/** Whether user data downloads RKE2. It has nothing that a user's mirror or proxy needs, so `fetchRke2` starts those downloads later. */
export const downloadsAtBoot = ({ artifactUrl, nodeProxy, nodeCa }: ProxySpec): boolean =>
  isPublicSource(artifactUrl) && !nodeProxy && !nodeCa

/**
 * User data of a node: downloads RKE2 at the first boot, and stops the machine at `expiresAt` (milliseconds since the epoch). Anyone who may
 * read the account can read it. So of all that the user wrote, it has only the proxy and the CA without which no command could reach it.
 * @throws Error if it is too long for EC2, which would be a bug
 */
export function bootScript(spec: ProxySpec, options: { version: string; expiresAt: number }): string {
  const { version, expiresAt } = options
  if (isAgentBehindProxy(spec)) return userData(bootBehindProxy, proxySettings(spec), expiresAt)
  if (!downloadsAtBoot(spec)) return userData('install_rke2() { fresh=false; }', {}, expiresAt)
  const settings = { RKE2_VERSION: version, ARTIFACTS_URL: artifactsUrl(spec.artifactUrl, version) }
  return userData('source lib/install.sh', settings, expiresAt)
}

/** @param installer shell code that defines `install_rke2` */
export function userData(installer: string, own: Record<string, string>, expiresAt: number): string {
  const settings = exportLines({ ...own, EXPIRES_AT: String(Math.ceil(expiresAt / 1000)) })
  const body = linkShell(`${installer}\n${boot}`)
  const text = `#!/usr/bin/env bash\n${settings}\n${body}`
  if (Buffer.byteLength(text) > MAX_USER_DATA)
    throw new Error(`user data has ${Buffer.byteLength(text)} bytes, but EC2 allows ${MAX_USER_DATA}`)
  return text
}
