import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from '@jest/globals'
import { type FaultFlags, readFaultFlags } from '../../src/simulated-aws/fault-options.ts'

const directory = mkdtempSync(join(tmpdir(), 'rke2-action-faults-'))
afterAll(() => rmSync(directory, { recursive: true }))

function file(text: string): string {
  const path = join(directory, 'faults.yaml')
  writeFileSync(path, text)
  return path
}

const flags = (given: Partial<FaultFlags>): FaultFlags => ({
  fault: [],
  faults: undefined,
  'fault-seed': undefined,
  throttling: undefined,
  ...given,
})

test.each([
  ['throttle:RunInstances', { name: 'throttle:RunInstances', count: 1 }],
  ['throttle:RunInstances=3', { name: 'throttle:RunInstances', count: 3 }],
  ['stale:DescribeInstances=3@7', { name: 'stale:DescribeInstances', count: 3, seed: 7 }],
  ['never-registers@7', { name: 'never-registers', count: 1, seed: 7 }],
  ['capacity:eu-west-1a/t3.large=2', { name: 'capacity:eu-west-1a/t3.large', count: 2 }],
  [
    'refuse:RunInstances/PendingVerification=2',
    { name: 'refuse:RunInstances/PendingVerification', count: 2 },
  ],
  [
    '{ name: refuse:CreateVpc/VpcLimitExceeded, message: "Too many VPCs: 5 = the limit" }',
    { name: 'refuse:CreateVpc/VpcLimitExceeded', count: 1, message: 'Too many VPCs: 5 = the limit' },
  ],
])('--fault %s', (text, fault) => {
  expect(readFaultFlags(flags({ fault: [text] }))).toEqual({ faults: [fault], throttling: 'off' })
})

test('a faults file in YAML or JSON, with flags that take precedence', () => {
  const yaml = `
seed: 3
throttling: aws
faults:
  - lose-answer:CreateLoadBalancer
  - { name: never-registers, count: 2 }
`
  const faults = [
    { name: 'lose-answer:CreateLoadBalancer', count: 1 },
    { name: 'never-registers', count: 2 },
  ]
  expect(readFaultFlags(flags({ faults: file(yaml) }))).toEqual({ faults, seed: 3, throttling: 'aws' })
  const json = JSON.stringify({ seed: 3, throttling: 'aws', faults })
  const more = flags({
    faults: file(json),
    fault: ['vcpu-quota'],
    'fault-seed': '9',
    throttling: 'off',
  })
  expect(readFaultFlags(more)).toEqual({
    faults: [...faults, { name: 'vcpu-quota', count: 1 }],
    seed: 9,
    throttling: 'off',
  })
})

function errorsOf(given: Partial<FaultFlags>): string[] {
  try {
    readFaultFlags(flags(given))
    return []
  } catch (error) {
    return (error as Error).message.split('\n')
  }
}

test('all invalid values are reported at once, with their location', () => {
  const path = file(
    'faults: [throttle:Frobnicate, { name: stale, count: 0 }, { nam: x }]\nthrottle: aws\nseed: -1\n',
  )
  const errors = errorsOf({
    fault: ['flood', 'throttle:RunInstances=x'],
    faults: path,
    'fault-seed': 'seven',
    throttling: 'gcp',
  })
  expect(errors).toEqual([
    expect.stringMatching(/^--fault\.0\.name: unknown fault flood; the faults are throttle, /),
    expect.stringMatching(
      /^--fault\.1\.name: throttle:RunInstances=x: the local cloud does not implement the operation/,
    ),
    expect.stringMatching(/^--fault-seed: /),
    expect.stringMatching(/^--throttling: .*off.*aws/),
    `${path}: faults.0.name: throttle:Frobnicate: the local cloud does not implement the operation Frobnicate`,
    expect.stringContaining('faults.1.name: stale takes a read operation'),
    expect.stringContaining('faults.1.count: '),
    expect.stringContaining('faults.2.name: '),
    expect.stringContaining('faults.2: Unrecognized key: "nam"'),
    expect.stringContaining('seed: '),
    expect.stringContaining('Unrecognized key: "throttle"'),
  ])
})

test.each([
  ['refuse:RunInstances', /refuse takes operation\/code/],
  ['refuse:Frobnicate/Blocked', /does not implement the operation Frobnicate/],
  ['refuse:CreateVpc/VpcLimitExceeded', /needs AWS's message: .*Known without it: .*RunInstances\/Blocked/],
  ['{ name: vcpu-quota, message: no }', /vcpu-quota takes no message/],
  ['{ name: ', /unknown fault/],
])('a refusal that AWS could not give: %s', (fault, expected) => {
  expect(errorsOf({ fault: [fault] })[0]).toMatch(expected)
})

test('a missing or invalid file is named', () => {
  expect(errorsOf({ faults: '/nowhere/faults.yaml' })[0]).toMatch(
    /^--faults: there is no file \/nowhere\/faults.yaml$/,
  )
  expect(errorsOf({ faults: file('faults: [') })[0]).toMatch(/^--faults .*faults.yaml: /)
})
