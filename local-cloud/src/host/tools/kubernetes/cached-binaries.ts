import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { chmod, mkdir, rename, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import * as z from 'zod'
import { UserError } from '../../../../../src/runtime/errors.ts'
import { cacheDirectory } from '../cache-directory.ts'
import { ownCommand } from '../own-command.ts'
import { sha256Of } from '../sha256-of.ts'
import { inspectBinaries, type KubernetesBinaries } from './binaries.ts'

/** Lists the files of a cache directory. Written last, when all files are complete. */
const manifest = z.object({
  version: z.string(),
  files: z.record(z.string(), z.object({ bytes: z.int(), sha256: z.string() })),
})

const MANIFEST = 'manifest.json'

/** This machine's architecture, as named by Go and the release server. */
export const goArch = (): string => (process.arch === 'x64' ? 'amd64' : process.arch)

const entryName = (version: string) => `${version}-linux-${goArch()}`

/** Cache directory for the programs of `version`. */
export const cachedPath = (version: string, cache = cacheDirectory('kubernetes')): string =>
  join(cache, entryName(version))

/** Cached versions for this machine's architecture, newest first. */
export function cachedVersions(cache = cacheDirectory('kubernetes')): string[] {
  const versions = readdirSync(cache).filter((name) => name === entryName(name.split('-')[0] ?? ''))
  return versions
    .map((name) => name.split('-')[0] ?? '')
    .sort((a, b) => b.localeCompare(a, 'en', { numeric: true }))
}

/**
 * The programs of `version` in the cache.
 * @throws UserError when files are missing or damaged
 */
export function readCached(version: string, cache = cacheDirectory('kubernetes')): KubernetesBinaries {
  const directory = cachedPath(version, cache)
  const damaged = (reason: string) =>
    new UserError(`${directory} is incomplete or corrupt: ${reason}`, {
      hint: `rm -r ${directory}, then run this again: --control-plane upstream downloads the programs, and ${ownCommand('build-kubernetes')} builds them.`,
    })
  const file = join(directory, MANIFEST)
  if (!existsSync(file)) throw damaged(`${MANIFEST} is missing`)
  const { files } = manifest.parse(JSON.parse(readFileSync(file, 'utf8')))
  for (const [name, { bytes }] of Object.entries(files)) {
    const found = statSync(join(directory, name), { throwIfNoEntry: false })?.size
    if (found !== bytes) throw damaged(`${name} has ${found ?? 0} bytes, expected ${bytes}`)
  }
  const found = inspectBinaries(directory)
  if (found.version !== version) throw damaged(`the programs are ${found.version}`)
  return found
}

/**
 * Lets `fill` write the programs into an empty directory, checks them, and then moves them into the cache:
 * a failed attempt leaves nothing behind.
 */
export async function writeCached(
  version: string,
  fill: (directory: string) => Promise<void>,
  cache = cacheDirectory('kubernetes'),
): Promise<KubernetesBinaries> {
  const target = cachedPath(version, cache)
  const part = `${target}.part-${process.pid}`
  try {
    await mkdir(part, { recursive: true })
    await fill(part)
    for (const name of readdirSync(part)) await chmod(join(part, name), 0o755)
    const found = inspectBinaries(part)
    if (found.version !== version)
      throw new UserError(`${found.version} was written instead of Kubernetes ${version}`)
    await writeFile(join(part, MANIFEST), JSON.stringify({ version, files: await sums(part) }, null, 2))
    await rm(target, { recursive: true, force: true })
    await rename(part, target)
  } finally {
    await rm(part, { recursive: true, force: true })
  }
  return readCached(version, cache)
}

async function sums(directory: string): Promise<Record<string, { bytes: number; sha256: string }>> {
  const entries = readdirSync(directory).map(async (name) => {
    const file = join(directory, name)
    return [name, { bytes: statSync(file).size, sha256: await sha256Of(file) }] as const
  })
  return Object.fromEntries(await Promise.all(entries))
}
