import { isBuiltin } from 'node:module'
import { join } from 'node:path'
import { serialize } from 'node:v8'
import { runInThisContext } from 'node:vm'
import { build, type Plugin } from 'esbuild'
import { textLoaders } from '../../../bin/build/esbuild-options.ts'
import { globals } from './globals.ts'
import { requireBuiltIn } from './modules.ts'
import { addShortCut, SDK_CLIENT } from './short-cut.ts'

/** The entry points, as dist/index.js exports them. The others are actions. */
export type Entries = Record<string, unknown> & {
  cli(): Promise<void>
  main(action: unknown, step: 'main' | 'post'): Promise<void>
}

export interface Program {
  /** The folder with action.yml. */
  readonly root: string
  /** Runs the modules anew, as a new process does. */
  start(): Entries
  /** Modules that have run before: one set for actions, and one for the command line, which words messages its own way. */
  shared(isAction: boolean): Entries
}

/** Bundles files into a function that runs them with the globals of a simulated process. */
async function compile(contents: string, root: string, plugins: Plugin[] = []) {
  const { outputFiles } = await build({
    stdin: { contents, resolveDir: root },
    bundle: true,
    write: false,
    platform: 'node',
    format: 'cjs',
    conditions: ['import', 'module'],
    mainFields: ['module', 'main'],
    loader: textLoaders,
    supported: { 'dynamic-import': false },
    define: { 'import.meta.url': '"file:///node_modules/rke2-action/dist/index.js"' },
    nodePaths: [join(process.cwd(), 'node_modules')],
    logLevel: 'error',
    plugins,
  })
  const names = ['module', 'require', ...Object.keys(globals)]
  const run = runInThisContext(`(function (${names}) {${outputFiles[0]?.text}\n})`, 'rke2-action')
  return (require: (name: string) => unknown) => {
    const module = { exports: {} }
    run(module, require, ...Object.values(globals))
    return module.exports
  }
}

/** Hundreds of clusters have the same manifests, and writing them as YAML is slow. */
function withCache(stringify) {
  const texts = new Map<string, string>()
  return (value, ...options) => {
    const key = `${serialize(value).toString('latin1')} ${options} ${JSON.stringify(options)}`
    if (!texts.has(key)) texts.set(key, stringify(value, ...options))
    return texts.get(key)
  }
}

/** Packages are loaded once for all processes, as they are most of a start. */
async function load(root: string): Promise<Program> {
  const used = new Set([SDK_CLIENT])
  const leaveOutPackages: Plugin = {
    name: 'leave-out-packages',
    setup: ({ onResolve }) =>
      onResolve({ filter: /^[^./]/ }, ({ path }) => {
        if (!isBuiltin(path)) used.add(path)
        return { path, external: true }
      }),
  }
  const own = await compile("export * from './src/index.ts'", root, [leaveOutPackages])
  const lines = [...used].map((name) => `'${name}': require('${name}')`)
  const packages = (await compile(`module.exports = {${lines}}`, root))(requireBuiltIn)
  addShortCut(packages[SDK_CLIENT].Client.prototype)
  if (packages['yaml'])
    packages['yaml'] = { ...packages['yaml'], stringify: withCache(packages['yaml'].stringify) }
  // An import copies a module's own exports, of which EC2's client has thousands, but not inherited ones.
  const require = (name: string) => (name in packages ? Object.create(packages[name]) : requireBuiltIn(name))
  const start = () => own(require) as Entries
  const started = new Map<boolean, Entries>()
  const shared = (isAction: boolean) => {
    const entries = started.get(isAction) ?? start()
    started.set(isAction, entries)
    return entries
  }
  return { root, start, shared }
}

const loaded = new Map<string, Promise<Program>>()

/** @param root a checkout */
export function loadProgram(root = process.cwd()): Promise<Program> {
  const program = loaded.get(root) ?? load(root)
  loaded.set(root, program)
  return program
}
