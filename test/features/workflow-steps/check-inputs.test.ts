import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from '@jest/globals'
import { inWorkflow } from '../../../src/entry/actions/job-cluster.ts'
import { checkInputs } from '../../../src/features/workflow-steps/definition.ts'
import { parseInputs } from '../../../src/runtime/inputs.ts'
import { silentLog } from '../../../src/runtime/log.ts'
import { readConfig } from '../../../src/settings/table/spec.ts'

const tempDirectory = mkdtempSync(join(tmpdir(), 'check-inputs-'))
afterAll(() => rmSync(tempDirectory, { recursive: true }))

async function check({ file = '', event = 'pull_request', form = {}, ...values }) {
  const config = join(tempDirectory, 'cluster.yaml')
  writeFileSync(config, file)
  process.env['GITHUB_EVENT_NAME'] = event
  process.env['GITHUB_EVENT_PATH'] = join(tempDirectory, 'event.json')
  writeFileSync(process.env['GITHUB_EVENT_PATH'], JSON.stringify({ inputs: form }))
  const [outputs, notices] = [{}, []]
  const note = (kind) => (text) => notices.push(`${kind}${text}`)
  await checkInputs.run(parseInputs(checkInputs.inputs, { config, ...values }), {
    tempDirectory,
    env: {},
    clock: { now: () => 0 },
    log: { ...silentLog, notice: note(''), warning: note('warning: '), secret: note('mask: ') },
    output: (name, value) => Object.assign(outputs, { [name]: value }),
  })
  return { outputs, notices }
}

test.each([
  [
    { teardown: 'allways', drills: 'loose-leader', file: 'agnets: 1' },
    /3 inputs.*loose-leader.*teardown.*agnets/s,
  ],
  [{ drills: 'lose-leader', servers: '1' }, /at least 3 servers/],
  [{ drills: 'lose-leader', servers: '-1', file: 'servers: 1' }, /at least 3 servers/],
  [{ drills: 'lose-leader', servers: '-1', cloud: 'local' }, /at least 3 servers/],
  [{ cloud: 'aws' }, /call cluster-up/],
  [{ cloud: 'local', speed: '50' }, /speed: /],
  [{ 'skip-checks': 'conformance' }, /its last day/],
  [{ conformance: 'certified' }, /takes hours/],
  [{ 'run-env': 'A=1\nhunter2' }, /^(?!.*hunter2).*line 2/s],
  [{ teardown: 'always', file: 'protect: true', event: 'push' }, /protect: .*teardown: always/],
  [{ ttl: '2h', file: 'protect: true' }, /protect: .*ttl/],
  [{ ttl: '2h', file: 'protect: true', event: 'workflow_dispatch', form: { ttl: '2h' } }, /protect: .*ttl/],
  [{ ttl: '2h', file: 'hold-on-failure: 30d' }, /at most 120m/],
  [{ teardown: 'always', file: '{ ttl: 30d, hold-on-failure: 30d }' }, /at most 240m/],
  [{ cloud: 'local', file: 'vpc-id: oops' }, /vpc-id/],
  [{ file: 'restore-from: s3://backups/shop' }, /restore-from: would switch off conformance/],
  [{ file: 'checks: etcd' }, /checks/],
  [{ file: 'profile: quick' }, /profile/],
])('%j is refused', async (values, message) => {
  await expect(check(values)).rejects.toThrow(message)
})

test.each([
  { ttl: '2h', teardown: 'always', file: '{ ttl: 30d, teardown: never, hold-on-failure: 1h }' },
  { ttl: '2h', config: 'hold-on-failure: 1d' },
  { file: '{ restore-from: s3://backups/shop, isolate: false }' },
  { file: 'restore-from: s3://backups/shop', event: 'schedule' },
  { ttl: '2h', file: '{ protect: true, hold-on-failure: 1d }', event: 'workflow_dispatch' },
  { ttl: '4h', file: 'protect: true', event: 'workflow_dispatch', form: { ttl: '4h', config: 'prod.yaml' } },
  { 'run-env': 'REGION="eu-west-1"' },
  { drills: 'lose-leader', servers: '3', file: 'servers: 1' },
  { cloud: 'simulated', speed: '50', file: 'volume-size: 50' },
])('%j is accepted as it is', async (values) => {
  expect(await check(values)).toEqual({
    outputs: { deadline: '1970-01-01T00:55:00Z', 'logs-of': '' },
    notices: [],
  })
})

test('it warns about run-env, and masks no value that an output of a refused call may contain', async () => {
  expect((await check({ run: 'make', 'run-env': 'A=true\nB=s3cr3t' })).notices).toEqual([
    expect.stringMatching(/^warning: run-env: line 1 has a short value/),
    'mask: s3cr3t',
  ])
})

test('the runner leaves out what sizes and places machines, and reads the rest as before', async () => {
  const rest = `storage: ebs
hubble: false
agent-labels: { version: 1.10 }
rke2-config: { write-kubeconfig-mode: 0644, debug: true, etcd-snapshot-retention: 7 }
cilium-values: { MTU: 1400, debug: { enabled: yes }, podLabels: { a: '1.10', b: 'no' } }
`
  const file = `${rest}volume-size: 50\nvpc-id: vpc-0123abcd\nnode-groups: [{ name: a, count: 1, instance-type: m6i.large }]`
  const { outputs, notices } = await check({ cloud: 'local', file })
  expect(notices).toEqual([expect.stringMatching(/: volume-size, vpc-id, instance-type of node-groups$/)])
  expect(readConfig(readFileSync(outputs.config, 'utf8')).values).toEqual(
    readConfig(`${rest}node-groups: [{ name: a, count: 1 }]`).values,
  )
})

test('in the workflow’s command, only what deletes or restarts machines needs the cluster’s name', () => {
  const env = { RKE2_ACTION_IN_RUN: 'true' }
  const names = ['load', 'exec', 'down', 'scale', 'recover', 'upgrade']
  expect(names.filter((name) => inWorkflow({ name }, env).withoutName)).toEqual(['load', 'exec'])
  expect(inWorkflow({ name: 'load' }, {})).toEqual({ name: 'load' })
})

test.each([
  [{ teardown: 'always' }, '4h'],
  [{ teardown: 'always', file: 'ttl: 2h' }, undefined],
  [{}, undefined],
])('a call with %j gets the ttl %s', async (values, ttl) => {
  expect((await check(values)).outputs.ttl).toBe(ttl)
})
