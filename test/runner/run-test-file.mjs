import { AsyncLocalStorage } from 'node:async_hooks'
import { createRequire, registerHooks } from 'node:module'
import { pathToFileURL } from 'node:url'
import { ModuleMocker } from 'jest-mock'
import { saveEnv } from '../save-env.mjs'
import { load, resolve } from './load-modules.mjs'

// Jest gives each test file a sandbox with its own copy of every module, and loading the AWS SDK and `src` hundreds of
// times takes longer than the tests. So a file runs in the worker itself, where they stay loaded.

const require = createRequire(import.meta.url)
const runWithCircus = require('jest-circus/runner').default

registerHooks({ load, resolve })
process.setSourceMapsEnabled(true)
const { prepareStackTrace } = Error
// Jest creates a storage for each file, which only concurrent tests need. Each storage in use slows down every promise of the process.
AsyncLocalStorage.prototype.run = (_, work, ...args) => work(...args)

/** Jest's `testRunner`. */
export default async function runTestFile(globalConfig, config, environment, _sandbox, path) {
  const restore = saveProcessState()
  // It has `fn`, `spyOn` and `replaceProperty`. Mocks of modules and fake timers need a file named *.isolated.test.ts.
  globalThis.jest = new ModuleMocker(globalThis)
  // Jest's formatter knows only the source maps of its own sandboxes.
  Error.prepareStackTrace = formatStack
  Error.stackTraceLimit = 10
  const worker = { global: globalThis, handleTestEvent: environment.handleTestEvent.bind(environment) }
  try {
    return await runWithCircus(globalConfig, config, worker, nodeRuntime(path), path)
  } finally {
    restore()
    globalThis.jest.restoreAllMocks()
  }
}

/** Jest shows the code of the first frame that has a name. A test's own frame has none, and those of this file say nothing. */
const formatStack = (error, frames) =>
  prepareStackTrace(
    error,
    frames.filter((frame) => frame.getFileName() !== import.meta.url),
  ).replaceAll('at <anonymous> (', 'at Object.<anonymous> (')

/** What jest-circus needs of jest-runtime, done by Node's own loader. */
const nodeRuntime = (testPath) => ({
  requireInternalModule(path) {
    // It keeps the tests and event handlers of one file.
    delete require.cache[path]
    delete globalThis[Symbol.for('EVENT_HANDLERS')]
    return require(path)
  },
  requireModule: require,
  unstable_shouldLoadAsEsm: () => true,
  unstable_importModule: (path) => import(`${pathToFileURL(path)}?for=${encodeURIComponent(testPath)}`),
  setGlobalsForRuntime() {},
  enterTestCode() {},
  leaveTestCode() {},
})

/** @returns a function that undoes what a test file did to the process, for the next file */
function saveProcessState() {
  const restoreEnv = saveEnv()
  // Child processes get the real variables even if process.env was replaced.
  Object.defineProperty(process, 'env', { writable: false })
  return () => {
    Object.defineProperty(process, 'env', { writable: true })
    restoreEnv()
    process.exitCode = undefined
  }
}
