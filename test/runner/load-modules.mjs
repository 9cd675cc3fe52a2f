import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import transformTypeScript from '../../bin/build/esbuild-transform.mjs'
import transformText from '../../bin/build/text-transform.mjs'

// Node's module hooks for run-test-file.mjs.

const GLOBALS = 'afterAll, afterEach, beforeAll, beforeEach, describe, expect, test'
const JEST_GLOBALS = `data:text/javascript,export const { ${GLOBALS} } = globalThis`

const inRepository = (path) => new URL(`../../${path}`, import.meta.url).href
const TESTS = ['test/', 'local-cloud/test/'].map(inRepository)
/** These parts of the simulator register no hooks. One of them bundles the program, which takes a second. */
const SHARED = /\/test\/simulator\/((process|nodes|account)\/|virtual-time|direct-calls|observe)/

/** Helpers of tests are loaded again for each file, because they register hooks such as `afterEach` when they load. */
const isPerFile = (url) => TESTS.some((folder) => url.startsWith(folder)) && !SHARED.test(url)

export async function resolve(specifier, context, next) {
  const [, testFile] = context.parentURL?.split('?for=') ?? []
  if (testFile && specifier === '@jest/globals')
    return { url: `${JEST_GLOBALS}//${testFile}`, shortCircuit: true }
  const resolved = await next(specifier, context)
  // Some packages are written for bundlers, which need no import attribute.
  if (resolved.url.endsWith('.json')) return { ...resolved, importAttributes: { type: 'json' } }
  return testFile && isPerFile(resolved.url)
    ? { ...resolved, url: `${resolved.url}?for=${testFile}` }
    : resolved
}

const sources = new Map()

export function load(url, context, next) {
  const [, extension] = /^file:[^?]*\.(ts|sh|py)(\?|$)/.exec(url) ?? []
  if (!extension) return next(url, context)
  const path = fileURLToPath(url)
  const transform = extension === 'ts' ? transformTypeScript : transformText
  if (!sources.has(path)) sources.set(path, transform.process(readFileSync(path, 'utf8'), path).code)
  return { format: 'module', source: sources.get(path), shortCircuit: true }
}
