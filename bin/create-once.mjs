import { existsSync, mkdirSync, mkdtempSync, renameSync, rmSync } from 'node:fs'
import { dirname, join } from 'node:path'

/**
 * Creates a folder of the cache, unless it has its program already. It is filled under another name, so neither an interrupted run nor two
 * runs at once leave half of it.
 * @param {string} program the path of a file in the folder
 * @param {(draft: string) => void} fill
 * @returns the program's full path
 * @throws Error if `fill` does, or does not create the program
 */
export function createOnce(folder, program, fill) {
  const path = join(folder, program)
  if (existsSync(path)) return path
  // A folder without its program would block the renaming.
  rmSync(folder, { recursive: true, force: true })
  mkdirSync(dirname(folder), { recursive: true })
  const draft = mkdtempSync(`${folder}.part-`)
  try {
    fill(draft)
    if (!existsSync(join(draft, program))) throw new Error(`what was fetched for ${folder} has no ${program}`)
    if (!existsSync(path)) renameSync(draft, folder)
  } finally {
    rmSync(draft, { recursive: true, force: true })
  }
  return path
}
