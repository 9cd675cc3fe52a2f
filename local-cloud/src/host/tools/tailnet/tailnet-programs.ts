import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { cacheDirectory } from '../cache-directory.ts'
import { onPath } from '../on-path.ts'
import { ownCommand } from '../own-command.ts'
import plainTailscale from './plain-tailscale.sh'
import plainTailscaled from './plain-tailscaled.sh'
import { tailscaledUnit } from './tailscaled-unit.ts'

/** The version that the edge shape was tried with: see docs/what-is-tested.md. */
export const TAILSCALE = '1.102.5'
export const HEADSCALE = '0.29.3'

/** A directory to lay over /usr, with the real programs. */
export const tailscaleLayer = (): string =>
  join(cacheDirectory(), `tailscale-${TAILSCALE}-headscale-${HEADSCALE}-${process.arch}`)

const PROGRAMS = ['tailscale', 'tailscaled', 'headscale']

export const isBuilt = (layer: string): boolean =>
  PROGRAMS.every((name) => existsSync(join(layer, 'bin', name)))

/**
 * Returns a directory to lay over /usr of the machines that have no cloud, with Tailscale and Headscale from PATH or the cache. Without
 * them, it has a plain tunnel that answers to the same commands, as far as our scripts use them.
 */
export function ensureTailnetPrograms(log: (line: string) => void): string {
  const installed = PROGRAMS.flatMap((name) => onPath(name) ?? [])
  if (installed.length === PROGRAMS.length)
    return writeLayer(
      'tailscale-from-path',
      Object.fromEntries(installed.map((file) => [basename(file), readFileSync(file)])),
    )
  if (isBuilt(tailscaleLayer())) return tailscaleLayer()
  log(
    `machines are connected by a plain tunnel, without keys and encryption. For the real Tailscale, put tailscale, tailscaled and headscale on PATH, or build them once: ${ownCommand('build-tailscale')}`,
  )
  return writeLayer('plain-tunnel', {
    tailscale: `#!/bin/bash\n${plainTailscale}`,
    tailscaled: `#!/bin/bash\n${plainTailscaled}`,
  })
}

function writeLayer(name: string, programs: Readonly<Record<string, string | Buffer>>): string {
  const layer = cacheDirectory(name)
  const write = (path: string, content: string | Buffer, mode: number) => {
    const file = join(layer, path)
    mkdirSync(dirname(file), { recursive: true })
    // Another cloud may be running the file.
    writeFileSync(`${file}.part-${process.pid}`, content, { mode })
    renameSync(`${file}.part-${process.pid}`, file)
  }
  for (const [program, content] of Object.entries(programs)) write(`bin/${program}`, content, 0o755)
  write('lib/systemd/system/tailscaled.service', tailscaledUnit, 0o644)
  return layer
}
