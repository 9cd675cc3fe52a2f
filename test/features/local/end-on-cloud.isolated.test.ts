import * as childProcess from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, jest, test } from '@jest/globals'
import * as z from 'zod'
import { snapshotSchema } from '../../../src/features/diagnosis/snapshot.ts'
import { createLog, type LogEntry } from '../../../src/runtime/log.ts'
import { stepIo } from '../../operations/step-io.ts'

const [CLOUD, LAUNCHER] = [1, 2]
const readDiagnosisInput = jest.fn()
const denial = (seconds: number, profile: string, name: string) =>
  `[9.1] audit: type=1400 audit(${seconds}.120:7): apparmor="DENIED" operation="open" class="file" profile="${profile}" name="${name}" pid=7 comm="x"`
const KERNEL_LOG = [
  denial(99, 'before-the-job', '/a'),
  denial(100, 'dig', '/etc/resolv.conf'),
  denial(101, 'dig', '/etc/hosts'),
  denial(102, 'docker-default', '/b'),
].join('\n')
const mocks = {
  'node:child_process': { ...childProcess, execFile: (...all) => all.at(-1)(null, { stdout: KERNEL_LOG }) },
  '../../../local-cloud/client.ts': {
    DISK_BASE: '',
    describeCleanup: () => '',
    hostResidue: () => [],
    hostSettings: z.any(),
    readHostSettings: () => ({}),
  },
  '../../../src/features/local/detached-cloud.ts': { programOfCloud: () => '' },
  '../../../src/platform/aws/account.ts': { account: z.any(), useAccount: () => {} },
  '../../../src/runtime/background-process.ts': {
    backgroundProcess: z.any(),
    isRunning: ({ pid }) => pid === CLOUD,
    lastLinesOf: () => '',
  },
  '../../../src/context/open-context.ts': {
    openContext: () => ({ nodes: async () => ({ servers: [{ state: 'running' }] }) }),
  },
  '../../../src/features/diagnosis/read-diagnosis-input.ts': { readDiagnosisInput },
}
for (const [path, module] of Object.entries(mocks)) jest.unstable_mockModule(path, () => module)
const { endOnCloud } = await import('../../../src/features/local/end-on-cloud.ts')
const { explainFailure } = await import('../../../src/features/diagnosis/explain-failure.ts')

const directory = mkdtempSync(join(tmpdir(), 'end-on-cloud-'))
afterAll(() => rmSync(directory, { recursive: true }))
const HEALTHY = { ...snapshotSchema.parse({ now: 0 }), loadedImages: [], exposed: [] }
const NODE = { name: 'n', faults: ['NotReady'], message: '' }

test.each([
  ['only the user’s test failed', false, {}],
  ['the cluster did not come up', true, { succeeded: '' }],
  ['a later operation failed', true, { failed: true }],
  ['the API does not answer', true, { read: () => Promise.reject(new Error('refused')) }],
  ['a node is not ready', true, { read: async () => ({ ...HEALTHY, nodes: [NODE] }) }],
])(
  '%s: the kernel log is printed: %s',
  async (_, printed, { succeeded = 'true', failed = false, read = async () => HEALTHY }) => {
    const env = {
      'INPUT_JOB-STATUS': 'failure',
      GITHUB_ACTIONS: 'true',
      RUNNER_TEMP: mkdtempSync(join(directory, 'job-')),
    }
    const { io, lines, state } = stepIo(env)
    state.set('local-cloud', JSON.stringify({ process: { pid: CLOUD }, account: {} }))
    state
      .set(
        'local-cloud-process',
        JSON.stringify({ launcher: { pid: LAUNCHER }, startedAt: 100_500, host: {} }),
      )
      .set('local-cloud-succeeded', succeeded)

    readDiagnosisInput.mockImplementation(read)
    await explainFailure({ clusterName: 'c', failed }, stepIo(env).io)
    await endOnCloud(() => explainFailure({ clusterName: 'c', logsOf: [] }, io), io, { ended: true })
    expect(lines.join().includes('kernel log')).toBe(printed)
  },
)

test('the facts about the runner are one collapsed group', async () => {
  const { io, state } = stepIo({ RUNNER_TEMP: mkdtempSync(join(directory, 'job-')) })
  const entries: LogEntry[] = []
  const log = createLog({ write: (entry) => entries.push(entry), mask: () => {} }, () => 0)
  state.set('local-cloud-process', JSON.stringify({ launcher: { pid: LAUNCHER }, startedAt: 0, host: {} }))

  await endOnCloud(async () => {}, { ...io, log }, { ended: true })
  const facts = entries.filter(({ message }) => /free disk|kernel log/.test(message))
  expect(facts).toMatchObject([{ event: { type: 'excerpt' } }])
})

test.each([
  ['failure', [expect.stringContaining('profile dig has denied open on /etc/resolv.conf')]],
  ['success', []],
])('after a job’s %s, AppArmor’s denials since the start are %j', async (status, expected) => {
  const { io, lines, state } = stepIo({
    'INPUT_JOB-STATUS': status,
    RUNNER_TEMP: mkdtempSync(join(directory, 'job-')),
  })
  state.set('local-cloud', JSON.stringify({ process: { pid: CLOUD }, account: {} }))
  state
    .set('local-cloud-process', JSON.stringify({ launcher: { pid: LAUNCHER }, startedAt: 100_500, host: {} }))
    .set('local-cloud-succeeded', 'true')

  await endOnCloud(async () => {}, io, { ended: true })
  expect(lines.filter((line) => line.includes('AppArmor'))).toEqual(expected)
})
