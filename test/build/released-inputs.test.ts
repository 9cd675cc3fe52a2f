import { expect, test } from '@jest/globals'
import { callInputsOf, REUSABLE } from '../workflows/workflow-files.ts'

// Callers depend on these, so they are written out here, and not read from the table that generates the workflows.

const REQUIRED = { type: 'string', required: true }
const withDefault = (value: string | number | boolean) => ({ type: typeof value, default: value })
const empty = (...names: string[]) => Object.fromEntries(names.map((name) => [name, withDefault('')]))

const ON_AWS = {
  'cluster-name': REQUIRED,
  'role-to-assume': REQUIRED,
  'aws-region': REQUIRED,
  environment: withDefault(''),
  'runs-on': withDefault('ubuntu-latest'),
}
const VERIFIES = {
  checks: withDefault('all'),
  profile: withDefault('standard'),
  'settle-time': withDefault('60s'),
  drills: withDefault('none'),
  ...empty('config', 'conformance', 'connectivity-test', 'skip-checks', 'known-failures'),
}
const CREATES = { ...VERIFIES, ...empty('rke2-version', 'run') }
const NUMBERS = { servers: withDefault(-1), agents: withDefault(-1) }
const MEASURES = empty(
  'probe',
  'longest-probe-gap',
  'max-failed-probes',
  'max-probe-latency',
  'longest-write-gap',
  'max-write-latency',
)
const CHANGES = {
  ...MEASURES,
  'dry-run': withDefault(false),
  ...empty('max-failed-writes', 'longest-server-outage'),
}

const RELEASED = {
  up: { ...ON_AWS, ...CREATES, ...NUMBERS, ...empty('ttl', 'teardown') },
  local: {
    ...CREATES,
    ...NUMBERS,
    cloud: withDefault(''),
    'cluster-name': withDefault('local'),
    speed: withDefault(20),
    'runs-on': withDefault('ubuntu-24.04'),
  },
  'own-machines': {
    ...ON_AWS,
    ...CREATES,
    topology: REQUIRED,
    ...empty('balancer-address', 'tailscale-key', 'servers', 'agents', 'ttl', 'teardown'),
  },
  verify: { ...ON_AWS, ...VERIFIES, ...MEASURES },
  upgrade: {
    ...ON_AWS,
    ...CHANGES,
    restart: withDefault(false),
    ...empty('rke2-version', 'run', 'drain-timeout'),
  },
  scale: {
    ...ON_AWS,
    ...CHANGES,
    'drain-timeout': withDefault('5m'),
    ...empty('servers', 'agents', 'confirm'),
  },
  recover: { ...ON_AWS, ...empty('confirm') },
  down: ON_AWS,
}

test.each(Object.entries(RELEASED))(
  'cluster-%s keeps the types and defaults of its released inputs, and requires no others',
  (name, released) => {
    const binding = Object.entries(callInputsOf(`${REUSABLE}/cluster-${name}.yml`))
      .filter(([input, { required }]) => required || input in released)
      .map(([input, { description: _, ...declaration }]) => [input, declaration])
    expect(Object.fromEntries(binding)).toEqual(released)
  },
)
