import { existsSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { stringify } from 'yaml'
import { dockerFiles, imageOf, writeArchive } from '../features/container-images/make-archive.ts'

export const CONFIG_FILE = './ci.yaml'

/** Two builds of the image `shop:pr`, by their archives. */
export const BUILDS = {
  './first.tar': imageOf(['base', 'first']),
  './second.tar': imageOf(['base', 'second']),
}

export const writeConfig = (directory: string, config: Readonly<Record<string, string>>): void =>
  writeFileSync(join(directory, CONFIG_FILE), stringify(config).replaceAll('"', ''))

/** The line with whole paths for these files, because Node's `fs` doesn't know a simulated working directory. */
export function withFiles(line: string, directory: string): string {
  for (const [file, image] of Object.entries(BUILDS))
    if (line.includes(file) && !existsSync(join(directory, file)))
      writeArchive(join(directory, file), dockerFiles({ 'shop:pr': image }))
  return line.replace(/(?<= )\.\/\S+/g, (word) =>
    word === CONFIG_FILE || word in BUILDS ? join(directory, word) : word,
  )
}
