import { expect, test } from '@jest/globals'
import { DEFAULT_MINOR } from '../../../src/decisions/rke2/default-minor.ts'
import { parseCommandLine } from '../../../src/entry/cli/command-line.ts'
import { commands } from '../../../src/entry/cli/commands.ts'
import { optionsOf } from '../../../src/entry/cli/options.ts'

const syntaxOf = (name) => {
  const command = commands.find((one) => one.name === name)
  return { ...command, options: optionsOf(command.inputs) }
}
const parse = (name, ...args) => parseCommandLine(args, syntaxOf(name))

test('options become inputs of the action', () => {
  expect(parse('up', 'pr-42', '--servers', '5', '--teardown=always', '--no-hubble', '--wireguard')).toEqual({
    values: { 'cluster-name': 'pr-42', servers: '5', teardown: 'always', hubble: 'false', wireguard: 'true' },
    command: [],
  })
})

test('a switch takes true and false as action.yml does, and no other word', () => {
  expect(parse('up', '--hubble', 'false', 'pr-42').values).toEqual({
    hubble: 'false',
    'cluster-name': 'pr-42',
  })
  expect(parse('up', '--hubble', 'pr-42').values).toEqual({ hubble: 'true', 'cluster-name': 'pr-42' })
})

test('--rke2 without a value is the default minor', () => {
  expect(parse('local', '--keep', '--rke2').values).toEqual({ keep: 'true', rke2: DEFAULT_MINOR })
  expect(parse('local', '--rke2', '--servers', '1').values).toEqual({ rke2: DEFAULT_MINOR, servers: '1' })
  expect(parse('local', '--rke2', 'v1.35', 'shop').values).toEqual({ rke2: 'v1.35', name: 'shop' })
  expect(parse('local', '--rke2=v1.35').values).toEqual({ rke2: 'v1.35' })
})

test('everything after -- is the command, whatever it looks like', () => {
  expect(parse('up', 'pr-42', '--', 'npm', 'test', '--', '--servers', '1')).toEqual({
    values: { 'cluster-name': 'pr-42' },
    command: ['npm', 'test', '--', '--servers', '1'],
  })
})

test('a value may hold an equals sign, spaces and new lines', () => {
  const labels = 'team=a,\nstage=ci test'
  expect(parse('up', `--server-labels=${labels}`, '--agent-labels', labels).values).toEqual({
    'server-labels': labels,
    'agent-labels': labels,
  })
})

test.each([
  ['up', ['pr-42', '--server', '3'], '--server: no such option: did you mean --servers?'],
  ['up', ['--region', 'x'], '--region: no such option: did you mean --aws-region?'],
  ['up', ['--version', 'x'], '--version: no such option: did you mean --rke2-version?'],
  ['up', ['--vpc', 'x'], '--vpc: no such option: did you mean --vpc-id or --create-vpc or --vpc-cidr?'],
  ['up', ['--tll', 'x'], '--tll: no such option: did you mean --ttl?'],
  ['up', ['-servers', '3'], '-servers: no such option: did you mean --servers?'],
  ['up', ['-f', 'x.yaml'], '-f: no such option: did you mean --config?'],
  ['scale', ['--nodes', '2'], '--nodes: no such option: did you mean --servers or --agents?'],
  ['exec', ['--nodes', 'x'], '--nodes: no such option: did you mean --on?'],
  ['exec', ['a', 'agents', '--', 'ls'], 'agents: did you mean --on agents?'],
  ['up', ['--no-servers'], '--no-servers: no such option'],
  ['scale', ['--workers', '3'], '--workers: no such option: did you mean --agents?'],
  ['backup', ['--to', 's3://acme'], '--to: no such option: did you mean --backup-to?'],
  ['up', ['a', '--dry-run'], '--dry-run: no such option: rke2-action plan shows what up would do'],
  ['upgrade', ['a', 'v1.36'], 'v1.36: did you mean --rke2-version v1.36?'],
  ['upgrade', ['--to', 'v1.36'], '--to: no such option: did you mean --rke2-version?'],
  ['down', ['a', '--yes'], '--yes: no such option: did you mean --confirm?'],
  ['up', ['-x'], '-x: no such option'],
  ['up', ['--servers'], '--servers: requires a value'],
  ['up', ['--servers', '--agents', '2'], '--servers: requires a value'],
  ['up', ['a', '--cluster-name', 'b'], '--cluster-name is given twice'],
  ['up', ['a', 'npm', 'test', '--all'], 'npm test --all: to run this against the cluster, put -- before it'],
  ['down', ['a', 'b', 'c'], 'b: unexpected, because only one name can be given'],
  ['up', ['a', '--'], '--: the command is missing'],
  ['sweep', ['a'], 'a: unexpected, because this command only takes options'],
  ['down', ['a', '--', 'ls'], '-- ls: this command does not run a program'],
])('%s %j is refused: %s', (name, args, message) => {
  expect(() => parse(name, ...args)).toThrow(new Error(message))
})

test('all faults are reported at once', () => {
  expect(() => parse('up', '--server=3', '--agents')).toThrow(/--server: .*\n--agents: /)
})
