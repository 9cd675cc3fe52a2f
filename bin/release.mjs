#!/usr/bin/env node
import { spawnSync } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'

// Needs no package, so that it runs in a fresh clone. `npm version` would create an annotated tag, and for callers of such a tag
// GitHub looks for `$/` at the tag's object instead of its commit (haya14busa/action-update-semver#29).

const HELP = `Usage: npm run release -- VERSION

Commits VERSION, such as 1.0.0 or 1.1.0-rc.1, and pushes this branch and the tag vVERSION to origin. GitHub then publishes the release.`

/** No 0.x, because all examples name v1. Not `minor` either: a second run would make a second release. */
const VERSION = /^v?([1-9]\d*(?:\.(?:0|[1-9]\d*)){2}(?:-[\da-z-]+(?:\.[\da-z-]+)*)?)$/i
/** The README's sentence for the time without a tag v1. */
const NO_RELEASE_NOTE = /\sUntil\sthe\sfirst\srelease\sis\stagged,.*?\scommit\sSHA\./s

const root = fileURLToPath(new URL('..', import.meta.url))
const read = (file) => readFileSync(join(root, file), 'utf8')

function fail(message) {
  console.error(message)
  process.exit(2)
}

/** @param onFailure returns the next step */
function git(args, onFailure = () => 'Run this in a clone, on a branch.') {
  const { status, stdout, stderr, error } = spawnSync('git', args, { cwd: root, encoding: 'utf8' })
  if (status !== 0) fail(`git ${args[0]} failed: ${error?.message ?? stderr.trim()}\n${onFailure()}`)
  return stdout.trim()
}

function readVersion(args) {
  if (args.length !== 1) fail(HELP)
  const [, version] = VERSION.exec(args[0]) ?? []
  return (
    version ?? fail(`"${args[0]}" is not a version of 1.0.0 or later. Give one like 1.0.0 or 1.1.0-rc.1.`)
  )
}

const today = () => new Date().toISOString().slice(0, 10)

/** The files that this version changes, with their new text. */
function changesFor(version) {
  const [manifest, lock] = ['package.json', 'package-lock.json'].map((file) => JSON.parse(read(file)))
  for (const entry of [manifest, lock, lock.packages['']]) entry.version = version
  return Object.entries({
    'package.json': `${JSON.stringify(manifest, null, 2)}\n`,
    'package-lock.json': `${JSON.stringify(lock, null, 2)}\n`,
    // A pre-release doesn't create v1, and its changes stay unreleased.
    ...(!version.includes('-') && {
      'README.md': read('README.md').replace(NO_RELEASE_NOTE, ''),
      'CHANGELOG.md': read('CHANGELOG.md').replace(
        /^## Unreleased$/m,
        `## ${version}\n\n${today()}, tag \`v${version}\`.`,
      ),
    }),
  }).filter(([file, text]) => text !== read(file))
}

function commit(version) {
  const changes = changesFor(version)
  if (!changes.length) return
  const files = changes.map(([file]) => file)
  for (const [file, text] of changes) writeFileSync(join(root, file), text)
  git(['commit', '--message', `Release ${version}`, '--', ...files], () => {
    // They had no other changes, and the next run would refuse these.
    git(['checkout', 'HEAD', '--', ...files])
    return 'Nothing was changed. Correct that, and run this again.'
  })
}

const args = process.argv.slice(2)
if (args.includes('--help')) {
  console.log(HELP)
  process.exit(0)
}
const version = readVersion(args)
const tag = `refs/tags/v${version}`
if (JSON.parse(read('package.json')).repository.startsWith('github:org/'))
  fail('The examples still name the owner "org". First run: npm run set-owner -- OWNER')
const branch = git(['symbolic-ref', 'HEAD'])
if (git(['status', '--porcelain', '--untracked-files=no']))
  fail('Some changes are not committed, so the release would lack them. Commit or stash them first.')

const [tagged] = git(
  ['ls-remote', 'origin', tag],
  () => 'Nothing was changed. Check that origin is your repository on GitHub: git remote --verbose',
).split('\t')
if (tagged === git(['rev-parse', 'HEAD'])) {
  console.log(`origin already has v${version} at this commit. Nothing was changed.`)
  process.exit(0)
}
if (tagged) fail(`origin already has v${version}, at another commit. Choose a higher version.`)

commit(version)
// Pushing a commit to the tag's name makes a lightweight tag, and leaves no local one behind if the push is refused.
git(
  ['push', '--atomic', '--no-follow-tags', 'origin', branch, `HEAD:${tag}`],
  () => 'If origin has newer commits, run git pull --rebase. Then run this again.',
)
console.log(`Pushed v${version}. The workflow "release" publishes it once its tests have passed.`)
