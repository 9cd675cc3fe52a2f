// node bin/record-release.mjs RELEASE DIRECTORY: records what the checkout in DIRECTORY stores, for the tests of migrations.
import { resolve } from 'node:path'
import { loadTypeScript } from './load-typescript.mjs'
import { root } from './set-up.mjs'

const [release, directory = root] = process.argv.slice(2)
if (!release) throw new Error('Usage: node bin/record-release.mjs RELEASE [DIRECTORY]')
const source = resolve(directory)
process.chdir(root)
const { recordRelease } = await loadTypeScript('test/migrations/record-release.ts')
await recordRelease(release, source)
