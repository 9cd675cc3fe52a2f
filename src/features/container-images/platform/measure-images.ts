import { statSync } from 'node:fs'
import { isFile } from '../../../runtime/read-text-file.ts'
import { runProgram } from './programs.ts'

/** The estimated compression ratio of an archive with such a file name. */
const COMPRESSION = { name: /(gz|xz|zst|bz2?)$/, ratio: 3 }

/** About how many bytes the items of the input `images` have, without reading them. A pipe counts as 0, and so does what is missing. */
export async function measureImages(items: readonly string[], signal: AbortSignal): Promise<number> {
  const sizes = await Promise.all([...new Set(items)].map((item) => measureImage(item, signal)))
  return sizes.reduce((total, size) => total + size, 0)
}

async function measureImage(item: string, signal: AbortSignal): Promise<number> {
  if (isFile(item)) return statSync(item).size * (COMPRESSION.name.test(item) ? COMPRESSION.ratio : 1)
  for (const engine of ['docker', 'podman']) {
    const { output } = await runProgram([engine, 'image', 'inspect', '--format', '{{.Size}}', item], {
      signal,
    })
    if (/^\d+$/.test(output)) return Number(output)
  }
  return 0
}
