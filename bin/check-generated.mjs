import { createHash } from 'node:crypto'
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { root, run } from './set-up.mjs'

// dist/, action.yml, READMEs, the schema and the reusable workflows' inputs must be what the sources make.

/** Everything that `npm run bundle` makes. Pages and workflows are among them: their tables and inputs are generated. */
const GENERATED = ['dist', 'actions', 'action.yml', 'docs', 'schema', 'policies', '.github/workflows']

function files(path) {
  if (!existsSync(path)) return []
  if (!statSync(path).isDirectory()) return [path]
  return readdirSync(path).flatMap((name) => files(join(path, name)))
}

/** Path → checksum of every generated file as it is now. */
function fingerprint() {
  const all = GENERATED.flatMap((name) => files(join(root, name)))
  return new Map(all.map((file) => [file, createHash('sha256').update(readFileSync(file)).digest('hex')]))
}

/** Paths whose content differs between two fingerprints. */
const changed = (before, after) =>
  [...new Set([...before.keys(), ...after.keys()])]
    .filter((file) => before.get(file) !== after.get(file))
    .map((file) => file.slice(root.length))

const committed = fingerprint()
run(process.execPath, ['bin/build/build.mjs'])
const stale = changed(committed, fingerprint())
if (stale.length) {
  console.error(
    `These files were stale, and are built now. Commit them:\n  ${stale.slice(0, 20).join('\n  ')}`,
  )
  process.exitCode = 1
}
