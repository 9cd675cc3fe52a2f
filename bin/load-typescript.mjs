import { mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { build } from 'esbuild'
import { textLoaders } from './build/esbuild-options.ts'
import { root } from './set-up.mjs'

/** Imports a TypeScript file of this repository with all that it imports. */
export async function loadTypeScript(entry) {
  // Inside the repository, where its packages are found.
  mkdirSync(join(root, 'build'), { recursive: true })
  const directory = mkdtempSync(join(root, 'build/loaded-'))
  const file = join(directory, 'entry.mjs')
  try {
    await build({
      entryPoints: [join(root, entry)],
      outfile: file,
      bundle: true,
      platform: 'node',
      format: 'esm',
      packages: 'external',
      loader: textLoaders,
    })
    return await import(file)
  } finally {
    rmSync(directory, { recursive: true, force: true })
  }
}
