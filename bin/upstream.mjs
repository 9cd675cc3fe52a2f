#!/usr/bin/env node
import { installIfRoot } from './debian-packages.mjs'
import { loadTypeScript } from './load-typescript.mjs'
import { ensurePackages, requireNode, root } from './set-up.mjs'

const HELP = `npm run upstream -- RELEASE... [--json | --update]

Compares releases of RKE2 with what this repository knows: settings, charts and their values, images, ports, files and units. It renders
our values for Cilium with each release's own chart.

  RELEASE    stable, latest, v1.37 or v1.37.2+rke2r1: downloaded once, into the cache
             the URL of a release: https://github.com/rancher/rke2/releases/download/v1.37.2%2Brke2r1
             a directory with the files of a release, for machines without internet access
  --json     prints the differences as JSON
  --update   adds the release to the generated data in src/decisions

Exit status: 0 nothing new, 1 differences, 2 a release could not be read.`

requireNode()
const args = process.argv.slice(2)
const places = args.filter((one) => !one.startsWith('--'))
const unknown = args.filter((one) => one.startsWith('--') && !['--json', '--update', '--help'].includes(one))
if (!places.length || unknown.length || args.includes('--help')) {
  if (unknown.length) console.error(`unknown option: ${unknown.join(' ')}\n`)
  console.log(HELP)
  process.exit(args.includes('--help') ? 0 : 2)
}
ensurePackages()

installIfRoot({ zstd: 'zstd' })
const [compare, releases] = await Promise.all(
  ['bin/build/upstream/main.ts', 'bin/build/upstream/open-release.ts'].map(loadTypeScript),
)

try {
  const done = []
  for (const place of places) {
    const opened = await releases.openRelease(place, (line) => console.error(line))
    done.push(compare.compareDirectory({ ...opened, ...(args.includes('--update') && { update: root }) }))
  }
  print(done)
  process.exitCode = done.some(({ findings }) => findings.length) ? 1 : 0
} catch (error) {
  // Of whichever program it is: the fault of the user, or ours.
  const { name, message, hint } = error
  console.error(name === 'UserError' ? [message, ...(hint ? [`→ ${hint}`] : [])].join('\n') : error)
  process.exitCode = 2
}

function print(done) {
  if (args.includes('--json')) return console.log(JSON.stringify(done, null, 2))
  for (const { report, updated } of done) {
    console.log(report)
    if (updated.length) console.log(`Changed: ${updated.join(', ')}\n`)
  }
}
