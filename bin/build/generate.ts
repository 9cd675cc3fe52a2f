import { chmodSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { parse } from 'yaml'
import * as z from 'zod'
import metadata from '../../package.json' with { type: 'json' }
import { cluster } from '../../src/actions/cluster/definition.ts'
import { reportSchema } from '../../src/actions/verify-ha/report/report.ts'
import { allActions } from '../../src/entry/all-actions.ts'
import { localCloud } from '../../src/features/local/definition.ts'
import { reportStatus } from '../../src/features/report-status/definition.ts'
import { getOctokit } from '../../src/features/report-status/octokit.ts'
import type { ActionDefinition } from '../../src/runtime/define-action.ts'
import { clusterConfig } from '../../src/settings/table/spec.ts'
import { actionIndex } from './action-index.ts'
import { actionYml } from './action-yml.ts'
import { ACTIONS_NODE } from './esbuild-options.ts'
import { iamPolicies, permissionTables } from './iam-policies.ts'
import { awsRefusals, nodeMessages } from './known-messages.ts'
import { checkTable, commandTable, exitCodeTable, groupedInputs } from './program-tables.ts'
import { firstReadme, outputTable, readmeTables, withTables } from './readme-tables.ts'
import { reportFieldTables } from './report-fields.ts'
import { PICTURE, RECORDING, runPicture } from './run-picture.ts'
import { startRows } from './start-rows.ts'
import { workflowInputs } from './workflow-inputs.ts'
import { withInputs } from './workflow-yml.ts'

/** Leaves a file alone that is up to date, as linters may be reading it. */
const write = (file: string, text: string) => {
  if (existsSync(file) && readFileSync(file, 'utf8') === text) return
  mkdirSync(dirname(file), { recursive: true })
  writeFileSync(file, text)
}

const camelCase = (id: string) => id.replace(/-(\w)/g, (_, letter: string) => letter.toUpperCase())

const folderOf = (action: ActionDefinition) => (action.id === '.' ? '.' : join('actions', action.id))
const entryName = (action: ActionDefinition) => (action.id === '.' ? 'cluster' : action.id)

/** All entry points share one bundle. */
function writeEntries(action: ActionDefinition, directory: string, name: string, program = '../index.js') {
  const entry = (call: string) => `import { main, ${name} } from '${program}'\nawait main(${call})\n`
  write(join(directory, 'index.js'), entry(name))
  if (action.post) write(join(directory, 'post.js'), entry(`${name}, 'post'`))
}

function writeMetadata(action: ActionDefinition, entry: string, folder = folderOf(action)) {
  write(join(folder, 'action.yml'), actionYml(action, entry))
  // docs/inputs.md describes the root action.
  if (action.id === '.') return
  const readme = join(folder, 'README.md')
  if (!existsSync(readme)) write(readme, firstReadme(action))
  writePart(readme, 'inputs and outputs', readmeTables(action))
}

/** The rest of the page is written by hand. */
function writePart(page: string, what: string, text: string) {
  write(page, withTables(readFileSync(page, 'utf8'), text, page, what))
}

for (const action of allActions) {
  writeEntries(action, join('dist', entryName(action)), camelCase(entryName(action)))
  writeMetadata(action, action.id === '.' ? 'dist/cluster' : `../../dist/${action.id}`)
}
// The root action is skipped: a reusable workflow refers to an action by its folder.
writeMetadata(cluster, '../../dist/cluster', 'actions/cluster')
writeEntries(localCloud, 'dist/local-cloud/action', 'localCloud', '../../index.js')
writeMetadata(localCloud, '../../dist/local-cloud/action')
write(
  'dist/report-status/index.js',
  `import { main, reportStatus } from '../index.js'
import { getOctokit } from './octokit.js'
await main(reportStatus(getOctokit))
`,
)
writeMetadata(reportStatus(getOctokit), '../../dist/report-status')
// From the files, because diagnose is a composite action, and has no definition.
const descriptions = readdirSync('actions', { withFileTypes: true })
  .filter((entry) => entry.isDirectory())
  .map(({ name }) => [name, parse(readFileSync(join('actions', name, 'action.yml'), 'utf8')).description])
writePart('actions/README.md', 'actions', actionIndex(Object.fromEntries(descriptions)))
// In a job, the command runs on the actions' Node.js, so only one that is older than that is refused.
// Package managers start this file through a link, but the actions look for other programs next to the real path.
function writeCliEntry(file: string, args = ''): void {
  write(
    file,
    `#!/usr/bin/env node
import { fileURLToPath } from 'node:url'
if (Number.parseInt(process.versions.node) < ${ACTIONS_NODE}) {
  console.error('rke2-action needs Node.js ${metadata.engines.node.replace('>=', '')} or newer; this is ' + process.version + '. See https://nodejs.org')
  process.exit(1)
}
const { cli } = await import('../index.js')
process.argv[1] = fileURLToPath(import.meta.url)
await cli(${args})
`,
  )
  chmodSync(file, 0o755)
}
writeCliEntry('dist/cli/index.js')
// Separate programs that keep running after their action.
for (const name of ['heartbeat', 'session', 'verification'])
  write(`dist/${name}/index.js`, `import { ${name} } from '../index.js'\nawait ${name}()\n`)
for (const [file, text] of Object.entries(iamPolicies())) write(file, text)
writePart('policies/README.md', 'permissions', permissionTables())
write(PICTURE, runPicture(readFileSync(RECORDING, 'utf8')))
writePart('docs/architecture.md', 'phases', startRows())
writePart('docs/inputs.md', 'inputs', groupedInputs())
writePart('docs/inputs.md', 'outputs', outputTable(cluster.outputs))
writePart('docs/command-line.md', 'commands', commandTable())
writePart('docs/command-line.md', 'exit codes', exitCodeTable())
writePart('docs/verify.md', 'checks', await checkTable())
writePart('schema/README.md', 'fields', reportFieldTables())
writePart('docs/aws-errors.md', 'messages of AWS', awsRefusals())
writePart('actions/node-logs/README.md', 'messages of nodes', nodeMessages())
for (const [name, inputs] of Object.entries(workflowInputs)) {
  const file = `.github/workflows/${name}.yml`
  write(file, withInputs(readFileSync(file, 'utf8'), inputs, file))
}
write('dist/package.json', '{ "type": "module" }\n')

/** As input, so that a schema allows properties of later releases where its zod schema ignores them. */
const writeSchema = (file: string, title: string, schema: z.ZodType) =>
  write(
    file,
    `${JSON.stringify({ $schema: 'https://json-schema.org/draft/2020-12/schema', title, ...z.toJSONSchema(schema, { io: 'input', unrepresentable: 'any' }) }, null, 2)}\n`,
  )
writeSchema('schema/cluster.schema.json', 'rke2-action cluster configuration', clusterConfig)
writeSchema('schema/ha-report.schema.json', 'rke2-action HA report', reportSchema)
