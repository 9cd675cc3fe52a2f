import { existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { cacheDirectory } from '../cache-directory.ts'
import { ownCommand } from '../own-command.ts'
import plainTailscale from './plain-tailscale.sh'
import plainTailscaled from './plain-tailscaled.sh'
import { tailscaledUnit } from './tailscaled-unit.ts'

/** The newest that Go 1.26 builds. */
export const TAILSCALE = '1.102.5'
export const HEADSCALE = '0.29.3'

/** A directory to lay over /usr, with the real programs. Exists once they were built. */
export const tailscaleLayer = (): string =>
  join(cacheDirectory(), `tailscale-${TAILSCALE}-headscale-${HEADSCALE}-${process.arch}`)

/**
 * Returns a directory to lay over /usr of the machines that have no cloud, with Tailscale and Headscale. If they were not built, it has a plain
 * tunnel that answers to the same commands, as far as our scripts use them.
 */
export function ensureTailnetPrograms(log: (line: string) => void): string {
  const real = tailscaleLayer()
  if (existsSync(real)) return real
  log(
    `no Tailscale in the cache: machines are connected by a plain tunnel, without keys and encryption. To build the real Tailscale once: ${ownCommand('build-tailscale')}`,
  )
  const layer = cacheDirectory('plain-tunnel')
  for (const directory of ['bin', 'lib/systemd/system'])
    mkdirSync(join(layer, directory), { recursive: true })
  writeFileSync(join(layer, 'bin/tailscale'), `#!/bin/bash\n${plainTailscale}`, { mode: 0o755 })
  writeFileSync(join(layer, 'bin/tailscaled'), `#!/bin/bash\n${plainTailscaled}`, { mode: 0o755 })
  writeFileSync(join(layer, 'lib/systemd/system/tailscaled.service'), tailscaledUnit)
  return layer
}
