import { readFileSync } from 'node:fs'
import { expect, test } from '@jest/globals'
import { parse } from 'yaml'
import {
  describeLocalInput,
  localDefaults,
  localFaults,
  unreachableMirrors,
} from '../../../src/features/local/local-settings.ts'

const defaultsWith = (...inputs: string[]) => localDefaults((input) => inputs.includes(input))

test('a default gives way to its input, and to one that replaces it', () => {
  expect(defaultsWith()).toEqual({ servers: '1', agents: '0', profile: 'local', wireguard: 'false' })
  expect(Object.keys(defaultsWith('servers', 'node-groups'))).toEqual(['profile', 'wireguard'])
  expect(Object.keys(defaultsWith('from'))).toEqual(['profile', 'wireguard'])
})

test.each([
  [{ teardown: 'always', protect: 'false', servers: '3', 'restore-from': 'snapshot.zip' }, []],
  [{ teardown: 'never', protect: true, 'volume-size': '30' }, ['volume-size', 'teardown', 'protect']],
  [{ 'restore-from': 's3://backups/shop', 'backup-to': 's3://backups' }, ['backup-to', 'restore-from']],
  [
    { 'node-groups': '[{ name: a, count: 1 }, { name: gpu, count: 1, instance-type: g5.xlarge }]' },
    ['node-groups'],
  ],
  [{ 'node-setup': 'apt-get update && apt-get install -y nfs-common' }, ['node-setup']],
  [
    { 'node-groups': [{ name: 'a', count: 1, 'node-setup': 'sync\nsudo dnf -y install nfs-utils' }] },
    ['node-groups'],
  ],
  [{ 'node-setup': 'apt-get install -y nfs-common || true' }, []],
  [{ 'node-setup': 'if [ -s /var/lib/dpkg/status ]; then\napt-get install -y nfs-common\nfi' }, []],
])('of %j, %j make no sense', (given, inputs) => {
  expect(localFaults(given, { isEmpty: true }).map(({ input }) => input)).toEqual(inputs)
})

test('a later step may name a bucket, because the job can have created it', () => {
  expect(localFaults({ 'restore-from': 's3://backups/shop' }, { isEmpty: false })).toEqual([])
})

test.each(['action.yml', 'actions/cluster/action.yml'])(
  'the defaults of %s, which GitHub passes like the user’s values, are not refused and replace no local default',
  (file) => {
    const inputs = Object.entries<{ default?: string }>(parse(readFileSync(file, 'utf8')).inputs)
    const passed = Object.fromEntries(
      inputs.flatMap(([name, one]) => (one.default ? [[name, one.default]] : [])),
    )
    expect(localFaults(passed, { isEmpty: true })).toEqual([])
    expect(defaultsWith(...Object.keys(passed))).toEqual(defaultsWith())
  },
)

test.each([
  ['http://172.17.0.1:5000', 1],
  // Where the runner's own VPC has the range of the default VPC, the nodes get another.
  ['http://172.31.8.20:5000', 1],
  ['http://host.docker.internal:5000', 1],
  ['http://kind-registry:5000', 1],
  ['http://localhost:31999', 0],
  ['http://10.43.0.50:5000', 0],
  ['https://mirror.gcr.io', 0],
])('a mirror at %s draws %d warnings', (endpoint, count) => {
  const registries = JSON.stringify({ mirrors: { 'docker.io': { endpoint: [endpoint] } } })
  const ranges = { clusterCidr: '10.42.0.0/16', serviceCidr: '10.43.0.0/16' }
  expect(unreachableMirrors({ registries, ...ranges })).toHaveLength(count)
  expect(unreachableMirrors({ registries: '', ...ranges })).toEqual([])
})

test.each([
  ['servers', 'default `1`'],
  ['volume-size', 'refused'],
  ['vpc-id', 'refused in the step that starts the local cloud'],
  ['teardown', '`never` is refused; `on-failure` is refused'],
  ['images', ''],
])('the manual marks %s', (input, mark) => {
  expect(describeLocalInput(input)).toBe(mark)
})
