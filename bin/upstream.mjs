#!/usr/bin/env node
import { parseArgs } from 'node:util'
import { installIfRoot } from './debian-packages.mjs'
import { loadTypeScript } from './load-typescript.mjs'
import { ensurePackages, requireNode, root } from './set-up.mjs'

const HELP = `npm run upstream -- RELEASE... [--json | --update]
npm run upstream -- --sources [RELEASE...] [--from PLACE] [--json]
npm run upstream -- --stable

Compares releases of RKE2 with what this repository knows: settings, charts and their values, images, ports, files and units. It renders
our values for Cilium with each release's own chart.

  RELEASE    stable, latest, v1.37 or v1.37.2+rke2r1: downloaded once, into the cache
             the URL of a release: https://github.com/rancher/rke2/releases/download/v1.37.2%2Brke2r1
             a directory with the files of a release, for machines without internet access
  --json     prints the differences as JSON
  --update   adds the release to the generated data in src/decisions
  --sources  looks up the messages, commands, keys and paths that we rely on in the sources of RKE2, k3s, containerd and Cilium.
             RELEASE is latest, a minor or a tag. Default: the newest tag of each supported minor
  --from     where their repositories are, such as '../clones/{owner}/{name}'. Default: https://github.com/{owner}/{name}
  --stable   checks that RKE2's stable channel has not moved past the default minor

Exit status: 0 nothing new, 1 differences, 2 a release could not be read.`

requireNode()
const { values: options, positionals: places } = readArguments()
ensurePackages()

try {
  const results = await compare()
  print(results)
  process.exitCode = results.some(({ differs, findings }) => differs || findings?.length) ? 1 : 0
} catch (error) {
  // Of whichever program it is: the fault of the user, or ours.
  const { name, message, hint } = error
  console.error(name === 'UserError' ? [message, ...(hint ? [`→ ${hint}`] : [])].join('\n') : error)
  process.exitCode = 2
}

function readArguments() {
  const flag = { type: 'boolean' }
  try {
    const parsed = parseArgs({
      options: {
        json: flag,
        update: flag,
        stable: flag,
        sources: flag,
        from: { type: 'string' },
        help: flag,
      },
      allowPositionals: true,
    })
    const { help, stable, sources } = parsed.values
    if (!help && (parsed.positionals.length || stable || sources)) return parsed
    process.exitCode = help ? 0 : 2
  } catch (error) {
    console.error(`${error.message}\n`)
    process.exitCode = 2
  }
  console.log(HELP)
  process.exit()
}

function compare() {
  if (options.stable) return compareStable()
  return options.sources ? compareSources() : compareReleases()
}

async function compareSources() {
  const { checkSources } = await loadTypeScript('bin/build/upstream/sources/check-sources.ts')
  return checkSources({ releases: places.length ? places : undefined, from: options.from })
}

async function compareStable() {
  const { checkStable } = await loadTypeScript('bin/build/upstream/check-stable.ts')
  return [await checkStable()]
}

async function compareReleases() {
  installIfRoot({ zstd: 'zstd' })
  const [{ compareDirectory }, { openRelease }] = await Promise.all(
    ['bin/build/upstream/main.ts', 'bin/build/upstream/open-release.ts'].map(loadTypeScript),
  )
  const results = []
  for (const place of places) {
    const opened = await openRelease(place, (line) => console.error(line))
    results.push(compareDirectory({ ...opened, ...(options.update && { update: root }) }))
  }
  return results
}

function print(results) {
  if (options.json) return console.log(JSON.stringify(results, null, 2))
  for (const { report, updated } of results) {
    console.log(report)
    if (updated?.length) console.log(`Changed: ${updated.join(', ')}\n`)
  }
}
