import { createHash } from 'node:crypto'
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { version } from 'esbuild'
import { target } from '../../bin/build/esbuild-options.ts'
import transformTypeScript from '../../bin/build/esbuild-transform.mjs'
import transformText from '../../bin/build/text-transform.mjs'

// Node's module hooks for run-test-file.mjs.

const GLOBALS = 'afterAll, afterEach, beforeAll, beforeEach, describe, expect, jest, test'
const JEST_GLOBALS = `data:text/javascript,export const { ${GLOBALS} } = globalThis`

const inRepository = (path) => new URL(`../../${path}`, import.meta.url)
const TESTS = ['test/', 'local-cloud/test/'].map((folder) => inRepository(folder).href)
/** These helpers register no hooks, and what they have compiled or created serves all files. */
const SHARED = /\/test\/simulator\/((process|nodes|account)\/|virtual-time|direct-calls|observe)/

/** Helpers of tests are loaded again for each file, because they register hooks such as `afterEach` when they load. */
const isPerFile = (url) => TESTS.some((folder) => url.startsWith(folder)) && !SHARED.test(url)

export function resolve(specifier, context, next) {
  const [, testFile] = context.parentURL?.split('?for=') ?? []
  if (testFile && specifier === '@jest/globals')
    return { url: `${JEST_GLOBALS}//${testFile}`, shortCircuit: true }
  // Our own imports name their files in full, so the disk need not be searched.
  const resolved = /^\..*\.ts$/.test(specifier)
    ? { url: new URL(specifier, context.parentURL).href, shortCircuit: true }
    : next(specifier, context)
  // Some packages are written for bundlers, which need no import attribute.
  if (resolved.url.endsWith('.json')) return { ...resolved, importAttributes: { type: 'json' } }
  return testFile && isPerFile(resolved.url)
    ? { ...resolved, url: `${resolved.url}?for=${testFile}` }
    : resolved
}

export function load(url, context, next) {
  const [, extension] = /^file:[^?]*\.(ts|sh|py|yml)(\?|$)/.exec(url) ?? []
  if (!extension) return next(url, context)
  const path = fileURLToPath(url)
  const text = readFileSync(path, 'utf8')
  const source = extension === 'ts' ? compile(text, path) : transformText.process(text).code
  return { format: 'module', source, shortCircuit: true }
}

const CACHE = fileURLToPath(inRepository('node_modules/.cache/rke2-action-tests'))
const COMPILER = `${version} ${target} ${readFileSync(inRepository('bin/build/esbuild-transform.mjs'))}`
mkdirSync(CACHE, { recursive: true })

function compile(text, path) {
  const file = join(CACHE, createHash('sha256').update(`${COMPILER} ${path} ${text}`).digest('hex'))
  if (existsSync(file)) return readFileSync(file, 'utf8')
  const { code } = transformTypeScript.process(text, path)
  // Another worker must not read half of it.
  writeFileSync(`${file}.${process.pid}`, code)
  renameSync(`${file}.${process.pid}`, file)
  return code
}
