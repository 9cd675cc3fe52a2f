import { closeSync, openSync, statSync } from 'node:fs'
import { isFile } from '../../runtime/read-text-file.ts'
import { runProgram } from './programs.ts'
import { readArchive } from './read-archive.ts'
import { unpackedBytes } from './unpacked-size.ts'

/** An estimate, for what can't be measured without unpacking it. */
const COMPRESSION_RATIO = 3

const sum = (sizes: readonly number[]) => sizes.reduce((total, size) => total + size, 0)

/** About how many bytes the items of the input `images` have unpacked, without reading them. A pipe counts as 0, and so does what is missing. */
export async function measureImages(items: readonly string[], signal: AbortSignal): Promise<number> {
  const measure = async (item: string) =>
    isFile(item) ? measureArchive(item) : await measureInEngine(item, signal)
  return sum(await Promise.all([...new Set(items)].map(measure)))
}

function measureArchive(path: string): number {
  const { size } = statSync(path)
  // Opening a named pipe would wait for its writer.
  if (!size) return 0
  let file: number | undefined
  try {
    file = openSync(path, 'r')
    return unpackedBytes(
      file,
      readArchive(file).flatMap(({ layers }) => layers),
    )
  } catch {
    // It is compressed as a whole. If it is broken instead, the load says why.
    return size * (/(gz|xz|zst|bz2?|lz4)$/.test(path) ? COMPRESSION_RATIO : 1)
  } finally {
    if (file !== undefined) closeSync(file)
  }
}

/**
 * With Docker's containerd store, an image's `.Size` is that of its compressed layers, or of those and the unpacked ones (moby/moby#53398).
 * Its history has the unpacked sizes with either store, unless the image was never unpacked (moby, daemon/containerd/image_history.go).
 */
async function measureInEngine(image: string, signal: AbortSignal): Promise<number> {
  const ask = async (...command: string[]) => {
    const { output } = await runProgram([...command, '--format', '{{.Size}}', image], { signal })
    return sum((output.match(/^\d+$/gm) ?? []).map(Number))
  }
  return (
    (await ask('docker', 'history', '--human=false')) ||
    (await ask('docker', 'image', 'inspect')) * COMPRESSION_RATIO ||
    (await ask('podman', 'image', 'inspect'))
  )
}
