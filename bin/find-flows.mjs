import { readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { root } from './set-up.mjs'

const HELPER = /^(local-cloud\/)?test\//
/** What a test needs to start a simulated cloud or a process. */
const STARTS = /^import (?!type )[^']*'(node:child_process|.*\/create-services\.ts)'/m
const IMPORT = /^import (?!type )[^']*'(\.[^']*\.ts)'/gm

/** Those of the test files that start a simulated cloud or a process, themselves or through a helper. */
export function findFlows(files) {
  const known = new Map()
  function isFlow(file) {
    if (known.has(file)) return known.get(file)
    known.set(file, false)
    const text = readFileSync(join(root, file), 'utf8')
    const helpers = [...text.matchAll(IMPORT)]
      .map(([, path]) => join(dirname(file), path))
      .filter((path) => HELPER.test(path))
    known.set(file, STARTS.test(text) || helpers.some(isFlow))
    return known.get(file)
  }
  return files.filter(isFlow)
}
