import { readdirSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { root } from './set-up.mjs'

/** The folder of `local-cloud/src` that a file is in. The files beside those folders are the program's wiring. */
const partOf = (file) => /^local-cloud\/src\/([^/]+)\//.exec(file)?.[1]
const isWiring = (file) => /^local-cloud\/src\/[^/]+$/.test(file)

/** Why a file may not import another, or undefined if it may. Paths are relative to the repository. */
function refusalOf(file, target) {
  if (file.startsWith('src/')) {
    if (!target.startsWith('local-cloud/')) return undefined
    if (target !== 'local-cloud/client.ts') return 'use local-cloud/client.ts'
    return file.startsWith('src/features/local/')
      ? undefined
      : 'only src/features/local starts the local cloud'
  }
  if (isWiring(file) || partOf(file) === partOf(target)) return undefined
  if (isWiring(target)) return 'nothing imports the wiring'
  return partOf(target)?.startsWith('simulated-')
    ? 'only the files directly in local-cloud/src import a simulation'
    : undefined
}

/** A line for each import of a file that crosses a border of the local cloud. */
export const borderFaults = (file, text) =>
  [...text.matchAll(/(?:from|import\(?) ?'(\.[^']+)'/g)].flatMap(([, path]) => {
    const target = join(dirname(file), path)
    const refusal = refusalOf(file, target)
    return refusal ? [`${file} imports ${target}: ${refusal}`] : []
  })

export function localCloudFaults() {
  const filesIn = (folder) =>
    readdirSync(join(root, folder), { recursive: true }).map((name) => join(folder, name))
  return [...filesIn('src'), ...filesIn('local-cloud/src'), 'local-cloud/client.ts']
    .filter((file) => file.endsWith('.ts'))
    .flatMap((file) => borderFaults(file, readFileSync(join(root, file), 'utf8')))
}
