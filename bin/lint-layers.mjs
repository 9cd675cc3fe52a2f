import { existsSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { root } from './set-up.mjs'

/** The layers of `src`, the lowest first. A file imports from its own layer and from those before it, also types. */
const LAYERS = ['runtime', 'decisions', 'platform', 'context', 'phases', 'verify', 'operations', 'entry']

/** The lists through which the core knows its features. */
const LISTS = [
  'entry/all-operations.ts',
  'entry/other-entry-points.ts',
  'operations/start-table.ts',
  'operations/changes.ts',
  'actions/verify-ha/checks/all-checks.ts',
  'settings/table/inputs.ts',
  'decisions/permissions/all-permissions.ts',
  'context/destroy.ts',
  // The implementations of MachineSource, MachineLifecycle and Cloud.
  'platform/machines/find-machines.ts',
  'phases/machine-lifecycle.ts',
  'platform/aws/cloud.ts',
]

/** The other files of the core that import features. Entries may be removed, but not added. */
export const EXCEPTIONS = {
  'entry/actions/run-step.ts': ['local'],
  'operations/api-access.ts': ['api-access'],
  'operations/end-job.ts': ['diagnosis'],
  'operations/operate.ts': ['diagnosis'],
  'operations/plan-start.ts': ['backups', 'container-images', 'scale'],
  'actions/provision-nodes/choose-machines.ts': ['machine-images'],
  'actions/teardown/operation.ts': ['saves'],
  'actions/verify-ha/verify-cluster.ts': ['backups', 'diagnosis', 'drills'],
  'actions/verify-ha/verify-inputs.ts': ['drills'],
  'settings/observe/observe.ts': ['backups', 'saves'],
}

const IMPORT = /(?:from|import\(?) ?'(\.[^']+)'/g

/** The files of `src` that a file imports in the way that `pattern` matches. */
export const targetsOf = (file, text, pattern = IMPORT) =>
  [...text.matchAll(pattern)].map(([, path]) => join(dirname(file), path))

const featureOf = (file) => /^features\/([^/]+)\//.exec(file)?.[1]

/** Features and migrations have no folders for layers. Each of their files is in the highest layer that it imports. */
const hasDerivedLayer = (file) =>
  /^(features\/[^/]+\/(scripts\/.+|[^/]+)|migrations\/[^/]+|\.\.\/.+)$/.test(file)

/** The folders of `settings` that only compute. The rest of it reads and writes. */
const PURE_SETTINGS = ['table', 'values', 'validate', 'stored', 'resolve']

/** The layer of a file of the core, or undefined if it is in an unknown folder. */
function layerInCore(file) {
  const [folder, ...rest] = file.split('/')
  if (!rest.length || /\/(definition|command)\.ts$/.test(file)) return 'entry'
  if (folder === 'settings') return PURE_SETTINGS.includes(rest[0]) ? 'decisions' : 'context'
  if (folder !== 'actions') return LAYERS.find((layer) => layer === folder)
  if (rest[1] === 'operation.ts') return 'operations'
  return rest[0] === 'verify-ha' ? 'verify' : 'phases'
}

/** A hash is a function of data. */
const USES_OUTSIDE_WORLD = /from '(@actions\/|@aws-sdk\/|node:(?!crypto'))/

/** The index of a file's layer; -1 if it has none. */
function rankOf(file, visited = new Set()) {
  if (!hasDerivedLayer(file)) return LAYERS.indexOf(layerInCore(file))
  const path = join(root, 'src', file)
  if (visited.has(file) || file.startsWith('../') || !file.endsWith('.ts') || !existsSync(path)) return 0
  visited.add(file)
  const text = readFileSync(path, 'utf8')
  const own = USES_OUTSIDE_WORLD.test(text) ? LAYERS.indexOf('platform') : 0
  return Math.max(own, ...targetsOf(file, text).map((target) => rankOf(target, visited)))
}

/** The imports of a file of `src` that point up, a line for each. */
export function directionFaults(file, text) {
  if (hasDerivedLayer(file)) return []
  const rank = rankOf(file)
  if (rank < 0)
    return [`src/${file} is neither in a layer (${LAYERS.join(', ')}), nor directly in a feature’s folder`]
  return targetsOf(file, text)
    .filter((target) => rankOf(target) > rank)
    .map(
      (target) =>
        `src/${file} (${LAYERS[rank]}) imports src/${target} (${LAYERS[rankOf(target)]}), which is above it`,
    )
}

/** A line for each feature that a file of the core may not import, and for each exception that it no longer needs. */
export function featureFaults(file, text) {
  if (featureOf(file) || LISTS.includes(file)) return []
  const imported = [...new Set(targetsOf(file, text).flatMap((target) => featureOf(target) ?? []))]
  const allowed = EXCEPTIONS[file] ?? []
  return [
    ...imported
      .filter((feature) => !allowed.includes(feature))
      .map(
        (feature) =>
          `src/${file} imports the feature ${feature}: use one of the lists in docs/architecture.md`,
      ),
    ...allowed
      .filter((feature) => !imported.includes(feature))
      .map(
        (feature) =>
          `src/${file} no longer imports ${feature}: remove it from EXCEPTIONS in bin/lint-layers.mjs`,
      ),
  ]
}
