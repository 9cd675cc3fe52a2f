import { execFileSync } from 'node:child_process'
import { cpSync, rmSync, writeFileSync } from 'node:fs'
import { build } from 'esbuild'
import { root } from '../set-up.mjs'
import { bundle, packForRunner } from './bundle.mjs'
import { target, textLoaders } from './esbuild-options.ts'
import { programLeftOut, withoutUndici } from './left-out.mjs'
import { licenseNotices } from './license-notices.mjs'

process.chdir(root)
rmSync('build', { recursive: true, force: true })

const program = {
  bundle: true,
  platform: 'node',
  format: 'esm',
  target,
  loader: textLoaders,
  logLevel: 'warning',
  // They are in licenses.txt.
  legalComments: 'none',
}

// Bundled CommonJS packages still call `require`.
const banner = {
  js: "import { createRequire as __createRequire } from 'node:module'; const require = __createRequire(import.meta.url);",
}

/** Users' jobs don't load the local cloud, so a fast build matters more than its size. */
const cloudProgram = {
  ...program,
  banner,
  mainFields: ['module', 'main'],
  minify: true,
  plugins: [programLeftOut],
  metafile: true,
  outdir: 'dist/local-cloud',
}
rmSync('dist/local-cloud/chunks', { recursive: true, force: true })
// The programs share common chunks, and load others on demand.
const localCloud = build({
  ...cloudProgram,
  entryPoints: {
    index: 'local-cloud/src/main.ts',
    rke2: 'local-cloud/src/simulated-rke2/main.ts',
    agent: 'local-cloud/src/machines/agent/main.ts',
  },
  splitting: true,
  chunkNames: 'chunks/[name]-[hash]',
})
rmSync('dist/local-cloud/charts', { recursive: true, force: true })
cpSync('local-cloud/src/simulated-rke2/helm/charts', 'dist/local-cloud/charts', { recursive: true })

const actions = process.argv.includes('--local-cloud-only')
  ? undefined
  : bundle({ entry: 'src/index.ts', file: 'build/actions/index.js' }).then((modules) => {
      packForRunner('build/actions/index.js', 'dist')
      return modules
    })

const octokit = build({
  ...cloudProgram,
  entryPoints: ['src/features/report-status/octokit.ts'],
  plugins: [withoutUndici],
  outdir: 'dist/report-status',
})

/** The modules that esbuild has included in a program. */
const modulesOf = ({ metafile }) =>
  Object.values(metafile.outputs).flatMap(({ inputs }) =>
    Object.keys(inputs).filter((path) => inputs[path].bytesInOutput > 0),
  )

const [modules, ...programs] = await Promise.all([actions, localCloud, octokit])
if (modules) writeFileSync('dist/licenses.txt', licenseNotices([...modules, ...programs.flatMap(modulesOf)]))
await build({
  ...program,
  packages: 'external',
  entryPoints: ['bin/build/generate.ts'],
  outfile: 'build/generate.mjs',
})
execFileSync(process.execPath, ['build/generate.mjs'], { stdio: 'inherit' })
