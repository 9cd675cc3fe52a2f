#!/usr/bin/env node
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { importFaults } from './lint-imports.mjs'
import { localCloudFaults } from './lint-local-cloud.mjs'
import { checkedPython, nodePython, pythonFaults, versionFaults } from './lint-python.mjs'
import { root, run } from './set-up.mjs'
import { ensureActionlint, ensureShellcheck, ensureZizmor } from './tools.mjs'

// What Biome can't see: the order of folders, shell scripts, Python, workflows and actions. Any finding is an exit other than 0.

const filesBelow = (folder, ...endings) =>
  readdirSync(join(root, folder), { recursive: true })
    .filter((name) => endings.some((ending) => name.endsWith(ending)))
    .map((name) => join(folder, name))

const scripts = [
  '.ci/run',
  ...filesBelow('bin', '.sh'),
  ...filesBelow('bench', '.sh'),
  ...filesBelow('src', '.sh'),
  ...filesBelow('local-cloud/src', '.sh'),
  ...filesBelow('actions', '.sh'),
  ...filesBelow('test/real-cluster', '.sh'),
]
const workflows = [...filesBelow('.github/workflows', '.yml'), ...filesBelow('workflows', '.yml')]
const actions = ['action.yml', ...filesBelow('actions', '/action.yml')]
const updates = '.github/dependabot.yml'

const linters = {
  imports: () => {
    const faults = [...importFaults(), ...localCloudFaults()]
    if (faults.length) throw new Error(faults.join('\n'))
  },
  shellcheck: () =>
    run(ensureShellcheck(), [
      '--severity=style',
      '--external-sources',
      '--source-path=src/platform/nodes',
      ...scripts,
    ]),
  python: () => {
    const faults = [...pythonFaults(checkedPython()), ...versionFaults(nodePython())]
    if (faults.length) throw new Error(`\n${faults.join('\n')}`)
  },
  actionlint: () => run(ensureActionlint(), ['-color', '-shellcheck', ensureShellcheck(), ...workflows]),
  // Not --format=sarif, which exits with 0 whatever it finds.
  zizmor: () =>
    run(ensureZizmor(), [
      '--offline',
      '--quiet',
      '--no-progress',
      '--strict-collection',
      ...workflows,
      ...actions,
      updates,
    ]),
}

let failed = false
for (const [name, lint] of Object.entries(linters)) {
  try {
    lint()
  } catch (error) {
    failed = true
    console.error(`\n${name} failed${error.status ? ', see above' : `: ${error.message}`}`)
  }
}
process.exit(failed ? 1 : 0)
