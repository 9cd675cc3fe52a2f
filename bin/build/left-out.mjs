import { readFile } from 'node:fs/promises'

// zod attaches its JSON Schema converter to every schema, so tree shaking can't remove it. Only the build uses it.
const WRITERS = /\/zod\/v4\/core\/(?:to-json-schema|json-schema-processors)\.js$/
// The proxy agent uses it for its DEBUG log.
const DEBUG = /\/debug\/src\/index\.js$/
// The proxy agent loads Kerberos with it, for an option that we don't set.
const NEGOTIATE = /\/proxy-agent-negotiate\/dist\/index\.js$/

/** @param {string} code a module @returns the same exports, without their code */
function emptied(code) {
  const names = [...code.matchAll(/^export (?:const|function) (\w+)/gm)].map(([, name]) => name)
  return [
    "const refuse = () => { throw new Error('this function is left out of this bundle') }",
    ...names.map((name) => `export const ${name} = () => refuse`),
  ].join('\n')
}

const REPLACEMENTS = [
  [WRITERS, emptied],
  [DEBUG, () => 'module.exports = () => () => {}'],
  [NEGOTIATE, emptied],
]
const REPLACED = new RegExp(REPLACEMENTS.map(([pattern]) => pattern.source).join('|'))

const replaced = (path, code) => REPLACEMENTS.find(([pattern]) => pattern.test(path))?.[1](code)

/** A Rollup plugin that removes code which no action uses. */
export const leftOut = {
  name: 'left-out',
  transform(code, id) {
    const short = replaced(id, code)
    return short === undefined ? null : { code: short, map: null }
  },
}

/** An esbuild plugin for GitHub's client, which gets our `fetch`. undici would add a tenth to what every job downloads. */
export const withoutUndici = {
  name: 'without-undici',
  setup: (build) =>
    build.onLoad({ filter: /\/undici\/index\.js$/ }, () => ({
      contents:
        "export class ProxyAgent {}; export const fetch = () => { throw new Error('undici is left out of this bundle') }",
    })),
}

/** An esbuild plugin that removes code which no program uses. */
export const programLeftOut = {
  name: 'left-out',
  setup: (build) =>
    build.onLoad({ filter: REPLACED }, async ({ path }) => ({
      contents: replaced(path, await readFile(path, 'utf8')),
    })),
}
