import { execFileSync } from 'node:child_process'
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createRequire, isBuiltin } from 'node:module'
import { dirname, join, relative, resolve as resolvePath } from 'node:path'
import commonjs from '@rollup/plugin-commonjs'
import json from '@rollup/plugin-json'
import resolve from '@rollup/plugin-node-resolve'
import { transform } from 'esbuild'
import { rollup } from 'rollup'
import { loadTypeScript } from '../load-typescript.mjs'
import { target } from './esbuild-options.ts'
import { leftOut } from './left-out.mjs'

const ncc = createRequire(import.meta.url).resolve('@vercel/ncc/dist/ncc/cli.js')

const { withoutProse } = await loadTypeScript('src/platform/nodes/lib/without-comments.ts')
const asText = (text) => ({ code: `export default ${JSON.stringify(text)}`, map: null })

/** esbuild removes the types. A script or workflow is imported as text. */
const ourSources = {
  name: 'our-sources',
  async transform(code, id) {
    if (/\.(sh|yml)$/.test(id)) return asText(code)
    // Nodes never get the prose, but every job would download it.
    if (id.endsWith('.py')) return asText(withoutProse(code))
    if (!id.endsWith('.ts')) return null
    const stripped = await transform(code, { loader: 'ts', format: 'esm', target })
    return { code: stripped.code, map: null }
  },
}

/** Shortens names in packages, which are most of the program, but not ours, to keep stack traces readable. */
const shortNames = {
  name: 'short-names',
  async transform(code, id) {
    if (!/\/node_modules\/.*\.[cm]?js$/.test(id)) return null
    const isModule = /^(import|export)\b/m.test(code)
    const { code: short } = await transform(code, {
      ...(isModule ? { format: 'esm' } : {}),
      minifyIdentifiers: true,
    })
    return { code: short, map: null }
  },
}

/** Removes white space and dead code. */
const shrink = {
  name: 'shrink',
  async renderChunk(code) {
    const small = await transform(code, {
      format: 'esm',
      target,
      minifyWhitespace: true,
      minifySyntax: true,
      legalComments: 'none',
    })
    return { code: small.code, map: null }
  },
}

// These warnings are about packages, and would hide more important ones.
const KNOWN_WARNINGS = new Set([
  'INVALID_ANNOTATION',
  'THIS_IS_UNDEFINED',
  'CIRCULAR_DEPENDENCY',
  'SOURCEMAP_ERROR',
])

/**
 * Bundles with tree shaking, which reduces the AWS clients to the operations that are called.
 * @param {{ entry: string, file: string }} options paths relative to the repository's root
 * @returns the modules that are included, as paths relative to the repository's root
 */
export async function bundle({ entry, file }) {
  const built = await rollup({
    input: entry,
    // Their HTTP clients (OIDC tokens, Octokit) are never called, but would load undici at each start.
    treeshake: {
      moduleSideEffects: (id) => !isBuiltin(id) && !/@actions\/(core|github|http-client)|\/undici\//.test(id),
    },
    plugins: [
      ourSources,
      leftOut,
      shortNames,
      resolve({ preferBuiltins: true, exportConditions: ['node'] }),
      commonjs({ ignoreDynamicRequires: true }),
      json({ compact: true }),
      shrink,
    ],
    onwarn: (warning, warn) => {
      if (!KNOWN_WARNINGS.has(warning.code)) warn(warning)
    },
  })
  let atStart
  let inRuns
  let inS3
  const { output } = await built.write({
    dir: dirname(file),
    format: 'esm',
    chunkFileNames: '[name].js',
    manualChunks: (id, { getModuleInfo }) => {
      atStart ??= reachedFrom(resolvePath(entry), getModuleInfo)
      inRuns ??= reachedFrom(resolvePath('src/entry/all-operations.ts'), getModuleInfo, { later: true })
      inS3 ??= reachedFrom(resolvePath('src/platform/aws/s3-sdk.ts'), getModuleInfo)
      if (atStart.has(id) && isNeededAtStart(id)) return 'actions'
      return inRuns.has(id) ? 'runs' : inS3.has(id) ? 's3' : 'cli'
    },
  })
  await built.close()
  if (output.find(({ name }) => name === 'actions').imports.some((name) => !isBuiltin(name)))
    throw new Error('an action loads a later chunk before its first line: see isNeededAtStart in bundle.mjs')
  return output.flatMap(({ modules = {} }) =>
    Object.keys(modules)
      .filter((id) => modules[id].renderedLength > 0)
      .map((id) => relative(process.cwd(), id.replace(/^\0|\?.*$/g, ''))),
  )
}

/** The start only classifies errors, but imports that from an index file which reaches most of the SDK's core. */
const isNeededAtStart = (id) => !id.includes('/@smithy/') || id.includes('/service-error-classification/')

/** The modules that are loaded with a module; with `later`, also its dynamic imports, except the command line's commands and S3's client. */
function reachedFrom(entry, getModuleInfo, { later = false, reached = new Set() } = {}) {
  if (reached.has(entry)) return reached
  reached.add(entry)
  const { importedIds = [], dynamicallyImportedIds = [] } = getModuleInfo(entry) ?? {}
  for (const id of [
    ...importedIds,
    ...(later ? dynamicallyImportedIds.filter((one) => !/(command|s3-sdk)\.ts$/.test(one)) : []),
  ])
    reachedFrom(id, getModuleInfo, { later, reached })
  return reached
}

/** ncc packs the modules into the file that the runner loads, and one for each chunk that is imported later. */
export function packForRunner(module, directory) {
  const packed = `${dirname(module)}/ncc`
  rmSync(packed, { recursive: true, force: true })
  // ncc writes ES modules only if the nearest package.json has that type.
  mkdirSync(packed, { recursive: true })
  writeFileSync(join(dirname(module), 'package.json'), '{"type":"module"}\n')
  execFileSync(process.execPath, [ncc, 'build', module, '-o', packed, '--no-asset-builds', '-q'], {
    stdio: ['ignore', 'ignore', 'inherit'],
  })
  mkdirSync(directory, { recursive: true })
  const programs = (one) => readdirSync(one).filter((file) => file.endsWith('index.js'))
  for (const file of programs(directory)) if (!programs(packed).includes(file)) rmSync(join(directory, file))
  for (const file of programs(packed))
    writeFileSync(join(directory, file), compileEagerly(readFileSync(join(packed, file), 'utf8')))
}

/** The line with which webpack, inside ncc, opens the function around a chunk's code. */
const WRAPPER = /^\/\*\*\*\/ \(\((__unused_webpack___webpack_module__, [^)]*)\) => \{$/m

/**
 * V8 parses an arrow function twice, when it loads the file and when it is called, but a `function` in parentheses only once
 * (https://v8.dev/blog/preparser#pife). With all of the program in it, that is about a tenth of an action's start.
 */
function compileEagerly(code) {
  if (!WRAPPER.test(code)) throw new Error('ncc wraps modules differently now: see WRAPPER in bundle.mjs')
  return code.replace(WRAPPER, '/***/ (function ($1) {')
}
