process.env.AWS_SDK_JS_NODE_VERSION_SUPPORT_WARNING_DISABLED = 'true'

// A file's path decides its project. bin/stages.mjs says which stage runs which project.

/** Jest's own runner, which gives each file new copies of all modules. */
const isolated = {
  testEnvironment: '<rootDir>/test/runner/environment.mjs',
  // A timeout is for a test that hangs, so no test sets a shorter one.
  testTimeout: 300_000,
  roots: ['<rootDir>/test', '<rootDir>/local-cloud/test'],
  extensionsToTreatAsEsm: ['.ts', '.sh', '.py', '.yml'],
  transform: {
    '\\.ts$': '<rootDir>/bin/build/esbuild-transform.mjs',
    '\\.(sh|py|yml)$': '<rootDir>/bin/build/text-transform.mjs',
  },
  setupFilesAfterEnv: [
    '<rootDir>/test/offline/refuse-strangers.ts',
    '<rootDir>/test/runner/to-fail-with.ts',
    '<rootDir>/test/runner/forget-empty-files.ts',
    '<rootDir>/test/platform/aws/model/validate-requests.ts',
  ],
}

const withSetUp = (config, file) => ({
  ...config,
  setupFilesAfterEnv: [...config.setupFilesAfterEnv, `<rootDir>/test/runner/${file}`],
})

/** The files of a worker share their modules. test/README.md has the reason. */
const shared = {
  ...withSetUp(isolated, 'reset-modules.ts'),
  testRunner: '<rootDir>/test/runner/run-test-file.mjs',
}

const onlyNode = (config) => withSetUp(config, 'only-node.ts')
/** With these, each worker has a network namespace of its own. */
const onLinux = { ...shared, globalSetup: '<rootDir>/test/offline/global-setup.mjs' }
const withLocalCloud = { ...isolated, globalSetup: '<rootDir>/test/offline/global-setup-cloud.mjs' }
const withTools = { ...isolated, globalSetup: '<rootDir>/test/offline/global-setup-tools.mjs' }

/** A file belongs to the first project that matches it. */
const projects = [
  ['cluster', 'test/e2e/every-command.test.ts', withLocalCloud],
  ['e2e', 'test/e2e/**/*.test.ts', withTools],
  ['workflows', 'test/workflows/**/*.test.ts', withTools],
  ['contract', 'local-cloud/test/contract/**/*.test.ts', withTools],
  // Not offline, because these tests download other people's programs.
  ['peers', 'test/peers/**/*.test.ts', isolated],
  // The machines of these two have a network of their own.
  [
    'vm',
    'test/vm/*.test.ts',
    { ...isolated, globalSetup: '<rootDir>/test/vm/global-setup.mjs', testTimeout: 2_400_000 },
  ],
  [
    'systemd',
    'test/systemd/*.test.ts',
    { ...isolated, globalSetup: '<rootDir>/test/systemd/global-setup.mjs' },
  ],
  ['scripts', 'test/**/scripts/*.test.ts', onLinux],
  ['security', 'test/security/*.test.ts', onlyNode(shared)],
  ['sequences', 'test/sequences/**/*.test.ts', onlyNode(shared)],
  ['linux', '**/*.linux.test.ts', onLinux],
  ['isolated', '**/*.isolated.test.ts', onlyNode(isolated)],
  ['dist', 'test/dist/*.test.ts', onlyNode(shared)],
  [
    'flows',
    'test/{actions/bootstrap-first-server,actions/provision-nodes,actions/install-cilium,actions/teardown,context,features,migrations,operations,phases}/**/*.test.ts',
    onlyNode(shared),
  ],
  ['unit', '**/*.test.ts', onlyNode(shared)],
]

export default {
  // Set so that Jest starts a worker even for one file: only workers get a network of their own.
  workerIdleMemoryLimit: '2GB',
  // On two busy cores a worker needs more than the default 0.5 s to exit, and Jest would report a leak.
  workerGracefulExitTimeout: 5000,
  testSequencer: '<rootDir>/test/runner/sequencer.mjs',
  projects: projects.map(([displayName, files, config], at) => ({
    ...config,
    displayName,
    testMatch: [`<rootDir>/${files}`, ...projects.slice(0, at).map(([, taken]) => `!**/${taken}`)],
  })),
}
