import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test } from '@jest/globals'
import { publishReport } from '../../../src/actions/verify-ha/publish-report.ts'
import { type Report, reportSchema } from '../../../src/actions/verify-ha/report/report.ts'
import { jobFiles } from '../../../src/platform/github/job-files.ts'
import { silentLog } from '../../../src/runtime/log.ts'

let directory: string
beforeEach(async () => {
  directory = await mkdtemp(join(tmpdir(), 'report-'))
})
afterEach(async () => {
  await rm(directory, { recursive: true, force: true })
})

const report = (status: 'pass' | 'fail'): Report => ({
  version: 1,
  cluster: 'pr-42',
  region: 'eu-west-1',
  rke2Version: 'v1.35.4+rke2r1',
  verdict: status,
  startedAt: '2026-11-21T15:00:00.000Z',
  seconds: 12.3,
  findings: [
    {
      kind: 'check',
      name: 'etcd',
      claim: 'C.',
      status,
      detail: 'quorum lost',
      remedy: 'Bring back 1.',
      evidence: [],
      figures: [],
      seconds: 1,
    },
  ],
  topology: [],
})

function publishing() {
  const outputs: Record<string, string> = {}
  const summaries: string[] = []
  const io = {
    env: { GITHUB_RUN_ID: '1', RUNNER_TEMP: directory },
    log: silentLog,
    tempDirectory: directory,
    output: (name: string, value: string) => {
      outputs[name] = value
    },
    summary: async (markdown: string) => {
      summaries.push(markdown)
    },
  }
  return { io, outputs, summaries }
}

test('writes file, outputs and summary', async () => {
  const { io, outputs, summaries } = publishing()
  await publishReport(report('pass'), io)
  expect(outputs).toEqual({
    caveats: 'not checked: quorum, conformance, connectivity',
    'skipped-gates': 'quorum, conformance, connectivity',
    verdict: 'pass',
    'report-path': join(directory, 'ha-report.json'),
    'html-path': join(directory, 'ha-report.html'),
  })
  expect(await readFile(join(directory, 'ha-report.html'), 'utf8')).toContain('quorum lost')
  expect(reportSchema.parse(JSON.parse(await readFile(join(directory, 'ha-report.json'), 'utf8')))).toEqual(
    report('pass'),
  )
  expect(summaries).toHaveLength(1)
})

test('a failed report is written everywhere before it fails the step', async () => {
  const { io, outputs, summaries } = publishing()
  const path = join(directory, 'mine.json')
  await expect(publishReport(report('fail'), io, { 'report-path': path })).rejects.toMatchObject({
    code: 'verification-failed',
    message: expect.stringMatching(/^pr-42 .*: etcd$/),
  })
  expect(outputs).toEqual({
    caveats: 'not checked: quorum, conformance, connectivity',
    'skipped-gates': 'quorum, conformance, connectivity',
    verdict: 'fail',
    'report-path': path,
    'html-path': join(directory, 'mine.html'),
  })
  expect(summaries[0]).toMatch(/Bring back 1/)
})

test('as JUnit too, in a directory that is created', async () => {
  const { io } = publishing()
  const path = join(directory, 'results/junit.xml')
  await publishReport(report('pass'), io, { 'junit-path': path })
  expect(await readFile(path, 'utf8')).toMatch(/^<\?xml .*<testcase classname="pr-42.check" name="etcd"/s)
})

test('a path that can’t be written fails the step, after everything else was written', async () => {
  const { io, outputs, summaries } = publishing()
  const paths = { 'report-path': directory, 'junit-path': join(directory, 'junit.xml') }
  await expect(publishReport(report('pass'), io, paths)).rejects.toFailWith('report-unwritable', 'EISDIR')
  expect(outputs).toEqual({
    caveats: 'not checked: quorum, conformance, connectivity',
    'skipped-gates': 'quorum, conformance, connectivity',
    verdict: 'pass',
    'html-path': join(directory, 'ha-report.html'),
  })
  expect(summaries).toHaveLength(1)
  expect(await readFile(paths['junit-path'], 'utf8')).toContain('etcd')
})

test('the command line hides findings in the log only if it can print them from the file', async () => {
  const { io } = publishing()
  const events: unknown[] = []
  const log = { ...silentLog, info: (_: string, event?: unknown) => void events.push(event) }
  for (const path of [join(directory, 'a.json'), '/dev/null'])
    await publishReport(report('pass'), { ...io, log }, { 'report-path': path })
  expect(events.filter((event) => event !== undefined)).toHaveLength(1)
})

test('the post step of the same job and cluster can read what has failed', async () => {
  const { io } = publishing()
  await expect(publishReport(report('fail'), io)).rejects.toFailWith('verification-failed')
  expect(jobFiles.verdict('pr-42').read(io.env)).toEqual({ verdict: 'etcd: quorum lost', hadDrill: false })
  expect(jobFiles.verdict('pr-43').read(io.env)).toBeUndefined()
  expect(jobFiles.verdict('pr-42').read({ ...io.env, GITHUB_RUN_ID: '2' })).toBeUndefined()
})

test('a later pass leaves no failure for the post step', async () => {
  const { io } = publishing()
  await expect(publishReport(report('fail'), io)).rejects.toFailWith('verification-failed')
  await publishReport(report('pass'), io)
  expect(jobFiles.verdict('pr-42').read(io.env)).toEqual({ hadDrill: false })
})

test.each([
  ['fail', true],
  ['skip', false],
])('the post step learns whether a drill has run: %s', async (status, hadDrill) => {
  const { io } = publishing()
  const failed = report('fail')
  failed.findings.push({ ...failed.findings[0], kind: 'drill', name: 'lose-one-server', status })
  await expect(publishReport(failed, io)).rejects.toFailWith('verification-failed')
  expect(jobFiles.verdict('pr-42').read(io.env)).toMatchObject({ hadDrill })
})

test('the post step knows of a drill that passed, even after another verification', async () => {
  const { io } = publishing()
  const drilled = report('pass')
  drilled.findings.push({ ...drilled.findings[0], kind: 'drill', name: 'lose-one-server' })
  await publishReport(drilled, io)
  await publishReport(report('pass'), io)
  expect(jobFiles.verdict('pr-42').read(io.env)).toEqual({ hadDrill: true })
})
