import { readdirSync } from 'node:fs'
import { join } from 'node:path'

const root = join(import.meta.dirname, '..')
/** What .gitignore names, and the hidden folders of Git and of editors. */
const IGNORED = /(^|\/)node_modules$|^(build|coverage|\.(?!ci$|github$)[^/]*)$/

const filesBelow = (folder: string): string[] =>
  readdirSync(join(root, folder), { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name)
    if (!entry.isDirectory()) return path
    return IGNORED.test(path) ? [] : filesBelow(path)
  })

let all: string[] | undefined

/** Files of this repository, also in a copy without Git. As in Git's patterns, `*` matches slashes too. */
export function filesOf(pattern: string): string[] {
  all ??= filesBelow('')
  const expression = new RegExp(`^${pattern.replaceAll('.', '\\.').replace(/\*+/g, '.*')}$`)
  return all.filter((path) => expression.test(path))
}
