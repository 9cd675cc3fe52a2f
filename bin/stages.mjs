// What `npm test -- NAME` runs. CONTRIBUTING.md has the table for people, and jest.config.mjs the files of each project.

/**
 * @typedef {object} Part
 * @property {string[][]} [commands] run first, one after another
 * @property {string[]} [projects] of Jest
 * @property {string} [without] a pattern of paths that it leaves out of them
 * @property {number} [workers] of Jest, by default 1
 * @property {import('./plan-stages.mjs').Need[]} [needs]
 * @property {'local cloud' | 'all'} [tools] the programs to download for it
 * @property {string} [after] the part that downloads what its tests would otherwise skip themselves for
 */

const node = (...args) => [process.execPath, ...args]
/** A pattern of all paths that lack `pattern`. */
const allBut = (pattern) => `^(?!.*(${pattern}))`

const AS_ROOT = { needs: ['root'], tools: 'all' }
const COLUMNS = 'e2e/columns/'
/** How the local cloud runs upstream's control plane. */
const UPSTREAM = 'rke2/(like-real-)?upstream.test|machines/our-cilium.test'
const MACHINES = 'contract/machines'
const EVERY_WORKFLOW = 'workflows/every-'

/** @type {Record<string, Part>} */
export const PARTS = {
  // One run of Jest, so that each worker loads the program once.
  tests: { projects: ['flows', 'unit', 'isolated'], workers: 2 },
  unit: { projects: ['unit', 'isolated'], workers: 2 },
  flows: { projects: ['flows'], workers: 2 },
  dist: { projects: ['dist'] },
  // Each further checker repeats work, and the tests use the other core.
  types: { commands: [node('node_modules/typescript/bin/tsc', '--checkers', '1')] },
  biome: { commands: [node('node_modules/@biomejs/biome/bin/biome', 'check', '--error-on-warnings')] },

  build: { commands: [node('bin/check-generated.mjs')] },
  kubernetes: { commands: [node('bin/real-parts.mjs')] },
  linters: { commands: [node('node_modules/knip/bin/knip.js'), node('bin/lint.mjs')] },
  security: { projects: ['security'] },
  sequences: { projects: ['sequences'] },
  linux: { projects: ['linux'], needs: ['user namespaces', 'system packages'] },
  scripts: { projects: ['scripts'], needs: ['user namespaces', 'system packages'] },
  cluster: { projects: ['cluster'], needs: ['namespaces', 'cloud packages'], tools: 'local cloud' },
  e2e: { ...AS_ROOT, projects: ['e2e'], without: `${COLUMNS}(upstream|light)` },
  workflows: { ...AS_ROOT, projects: ['workflows'], without: EVERY_WORKFLOW },
  machines: {
    ...AS_ROOT,
    projects: ['contract'],
    without: `${allBut(MACHINES)}|${UPSTREAM}`,
    after: 'kubernetes',
  },

  contract: { ...AS_ROOT, projects: ['contract'], without: `${MACHINES}|${UPSTREAM}` },
  peers: {
    commands: [['python3', 'local-cloud/build/generate-wire-model.py', '--check']],
    projects: ['peers'],
    tools: 'all',
  },
  upstream: {
    ...AS_ROOT,
    projects: ['contract', 'e2e'],
    without: allBut(`${UPSTREAM}|${COLUMNS}upstream`),
    after: 'kubernetes',
  },
  light: { ...AS_ROOT, projects: ['e2e'], without: allBut(`${COLUMNS}light`) },
  'every-workflow': { ...AS_ROOT, projects: ['workflows'], without: allBut(EVERY_WORKFLOW) },
  vm: { ...AS_ROOT, projects: ['vm'], workers: 2 },
  systemd: { ...AS_ROOT, projects: ['systemd'] },
}

/** The longest parts start first, and those that compute run beside those that wait. */
export const STAGES = {
  quick: ['tests', 'dist', 'types', 'biome'],
  slow: [
    'build',
    'kubernetes',
    'e2e',
    'machines',
    'linters',
    'workflows',
    'scripts',
    'cluster',
    'sequences',
    'linux',
    'security',
  ],
  lint: ['biome', 'linters'],
  clusters: ['upstream', 'light'],
  simulation: ['contract', 'peers'],
}

export const NAMES = [...Object.keys(STAGES), ...Object.keys(PARTS)]

/** The other parts use what these build or download. That includes the linters: knip reads dist/. */
const FIRST = ['build', 'kubernetes']
/** Beside other work on two cores, their clusters miss deadlines. */
const ALONE = [...STAGES.clusters, ...STAGES.simulation, 'every-workflow', 'vm', 'systemd']

/** The parts of these stages and parts, each once. */
export const partsOf = (names) => [
  ...new Set(
    names.flatMap((name) => STAGES[name] ?? name).flatMap((name) => [name].concat(PARTS[name].after ?? [])),
  ),
]

/** Groups parts into rounds that follow each other. The parts of a round may run side by side. */
export const roundsOf = (parts) => [
  parts.filter((name) => FIRST.includes(name)),
  parts.filter((name) => ![...FIRST, ...ALONE].includes(name)),
  ...parts.filter((name) => ALONE.includes(name)).map((name) => [name]),
]
