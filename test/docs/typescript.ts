import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { transformSync } from 'esbuild'
import { root } from '../workflows/repositories.ts'

/** The paths of the examples in CONTRIBUTING.md: a new check, its test, and an operation. */
const FOLDERS = ['src/actions/verify-ha/checks', 'test/actions/verify-ha/checks', 'src/features/count']

const IMPORT = /^import \{ (.*) \} from '(\.[^']+)'$/gm

// `name: value,`
const ENTRY = /^(\w+|'[\w-]+'): /

/** Validates the syntax and imports of a file on a page, or of an entry in a list. It may import files that the page creates. */
export function typescriptFaults(given: string): string[] {
  const text = ENTRY.test(given) ? `export default {${given}}` : given
  try {
    transformSync(text, { loader: 'ts', logLevel: 'silent' })
  } catch (error) {
    return [(error as Error).message]
  }
  return [...text.matchAll(IMPORT)].flatMap(([, names = '', path = '']) => {
    const file = FOLDERS.map((folder) => join(root, folder, path)).find(existsSync)
    const source = file && readFileSync(file, 'utf8')
    const missing = names
      .split(', ')
      .map((name) => name.replace('type ', ''))
      .filter((name) => source && !new RegExp(`^export (async )?\\w+ ${name}\\b`, 'm').test(source))
    return missing.map((name) => `${path} exports no ${name}`)
  })
}
