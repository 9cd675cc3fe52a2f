process.env.AWS_SDK_JS_NODE_VERSION_SUPPORT_WARNING_DISABLED = 'true'

const transform = {
  '\\.ts$': '<rootDir>/bin/build/esbuild-transform.mjs',
  '\\.(sh|py)$': '<rootDir>/bin/build/text-transform.mjs',
}
/** Each request that an SDK client is given is held against AWS's service model. */
const VALIDATE_REQUESTS = '<rootDir>/test/platform/aws/model/validate-requests.ts'
const common = {
  testEnvironment: '<rootDir>/test/runner/environment.mjs',
  // A timeout is for a test that hangs, so no test sets a shorter one.
  testTimeout: 300_000,
  extensionsToTreatAsEsm: ['.ts', '.sh', '.py'],
  transform,
}
/** An attempt to reach another machine fails the test that makes it. */
const guarded = {
  ...common,
  setupFilesAfterEnv: [
    '<rootDir>/test/offline/refuse-strangers.ts',
    '<rootDir>/test/runner/to-fail-with.ts',
    VALIDATE_REQUESTS,
  ],
}
/** So it does when a process makes it that the test started. */
const offline = { ...guarded, globalSetup: '<rootDir>/test/offline/global-setup.mjs' }
const withLocalCloud = { ...offline, globalSetup: '<rootDir>/test/offline/global-setup-cloud.mjs' }
const withTools = { ...offline, globalSetup: '<rootDir>/test/offline/global-setup-tools.mjs' }

/** Unit tests are many and short; the others start real processes, so they run one at a time (npm test does). */
export default {
  // Set so that jest starts a worker even for one file: workers have a network of their own, this process does not.
  workerIdleMemoryLimit: '2GB',
  // On two busy cores a worker needs more than the default 0.5 s to exit, and Jest would report a leak.
  workerGracefulExitTimeout: 5000,
  projects: [
    {
      ...offline,
      displayName: 'unit',
      testRunner: '<rootDir>/test/runner/run-test-file.mjs',
      setupFilesAfterEnv: [...offline.setupFilesAfterEnv, '<rootDir>/test/runner/reset-modules.ts'],
      testTimeout: 60_000,
      testMatch: ['<rootDir>/test/**/*.test.ts', '<rootDir>/local-cloud/test/**/*.test.ts'],
      testPathIgnorePatterns: ['/test/(contract|e2e|workflows|peers|vm)/'],
    },
    {
      ...withTools,
      displayName: 'contract',
      testMatch: ['<rootDir>/local-cloud/test/contract/**/*.test.ts'],
    },
    { ...withLocalCloud, displayName: 'cluster', testMatch: ['<rootDir>/test/e2e/every-command.test.ts'] },
    {
      ...withTools,
      displayName: 'e2e',
      testMatch: ['<rootDir>/test/e2e/**/*.test.ts', '!**/every-command.test.ts'],
    },
    // Its processes may: other people's programs are fetched by the test that needs them.
    { ...guarded, displayName: 'peers', testMatch: ['<rootDir>/test/peers/**/*.test.ts'] },
    { ...withTools, displayName: 'workflows', testMatch: ['<rootDir>/test/workflows/**/*.test.ts'] },
    // Its guests have a network of their own.
    {
      ...guarded,
      displayName: 'vm',
      globalSetup: '<rootDir>/test/vm/global-setup.mjs',
      testTimeout: 2_400_000,
      testMatch: ['<rootDir>/test/vm/*.test.ts'],
    },
  ],
}
