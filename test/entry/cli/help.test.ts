import { describe, expect, test } from '@jest/globals'
import { commands } from '../../../src/entry/cli/commands.ts'
import { completion } from '../../../src/entry/cli/completion.ts'
import { commandHelp, programHelp } from '../../../src/entry/cli/help.ts'
import { optionsOf } from '../../../src/entry/cli/options.ts'
import { GITHUB_WORDS } from '../../sequences/invariants/terminal-words.ts'
import { OURS } from '../../workflows/repositories.ts'

test.each([60, 100])('help fits a terminal with %i columns, except for long words', (columns) => {
  const typed = (args) => `rke2-action ${args}`
  for (const text of [
    programHelp(commands, columns, typed),
    ...commands.flatMap((one) => ['', 'all'].map((topic) => commandHelp(one, columns, typed, topic))),
  ])
    for (const line of text.split('\n'))
      if (line.length > columns) expect(line).toMatch(/^ {2}--[\w-]+ \S+( \(default \S+\))?$/)
})

describe.each(commands.map((command) => [command.name, command]))('the help of %s', (_, command) => {
  const help = (topic?: string) => commandHelp(command, 80, (args) => `rke2-action ${args}`, topic)

  test('has at most 60 lines of 80 columns, and its groups have the other options', () => {
    expect(help().trimEnd().split('\n').length).toBeLessThanOrEqual(60)
    const groups = /a group: (.*)\./.exec(help().replaceAll('\n', ' '))?.[1].split('.')[0].split(', ') ?? []
    const reachable = [help(), ...groups.map(help)].join('\n')
    for (const { name } of optionsOf(command.inputs))
      expect(reachable).toMatch(RegExp(`^ {2}--${name}( |$)`, 'm'))
  })

  test('names each value, and has no words of GitHub', () => {
    expect(help('all')).not.toMatch(/^ {2}--\S+ \[?(VALUE|OF|TO|FROM|WITH|FOR|ON|AS)\b/m)
    const text = `${help('all')}${programHelp([command], 80)}`.replaceAll(/\s+/g, ' ')
    expect(text).not.toMatch(GITHUB_WORDS)
  })
})

test('the common options have the names of their values, and a topic shows one option or says what exists', () => {
  const help = (topic?: string) => commandHelp(commands[0], 100, undefined, topic)
  for (const heading of ['--servers N', '--ttl TIME', '--config FILE|YAML', '--aws-region REGION'])
    expect(help()).toContain(`\n  ${heading}\n`)
  expect(help()).not.toContain('tailscale')
  expect(help('vpc-id')).toMatch(/^ {2}--vpc-id ID\n {6}VPC to use/)
  expect(help('registries')).toMatch(/^ {2}--registries FILE\|YAML\n/)
  expect(() => help('workers')).toThrow('--help workers: no such group or option: did you mean --agents?')
})

test('the usage names the argument, and a topic that is an option and a group shows both', () => {
  const help = (name, topic?) =>
    commandHelp(
      commands.find((one) => one.name === name),
      100,
      String,
      topic,
    )
  expect(help('setup')).toContain('Usage: setup OWNER/NAME [OPTIONS]\n')
  for (const { name } of commands) expect(help(name)).not.toContain('undefined')
  expect(help('exec')).toContain('Usage: exec CLUSTER [OPTIONS] -- COMMAND\n')
  expect(help('local', 'rke2')).toMatch(/^ {2}--rke2 \[VERSION\].*\n {2}--rke2-version /s)
})

test('the full help has every option', () => {
  for (const command of commands) {
    const help = commandHelp(command, 100, undefined, 'all')
    for (const { name } of optionsOf(command.inputs)) expect(help).toContain(`\n  --${name}`)
  }
})

test('a long list of options has titles', () => {
  const [up, logs] = ['up', 'logs'].map((name) =>
    commandHelp(
      commands.find((one) => one.name === name),
      100,
      undefined,
      'all',
    ),
  )
  expect(up).toMatch(/\n\nLifetime and cleanup:\n\n {2}--teardown /)
  expect(logs).not.toContain('Cluster and machines:')
})

test('every option has a description, and lists its valid values', () => {
  for (const { inputs } of commands)
    for (const { description } of optionsOf(inputs)) expect(description).toMatch(/\w{3}/)
  const up = optionsOf(commands[0].inputs)
  expect(up.find(({ name }) => name === 'teardown')).toMatchObject({
    choices: ['never', 'on-failure', 'always'],
    fallback: 'never',
    isSwitch: false,
  })
  expect(up.find(({ name }) => name === 'hubble')).toMatchObject({ isSwitch: true, fallback: 'true' })
  expect(up.find(({ name }) => name === 'cluster-name')).toMatchObject({ isRequired: true })
})

test('help names the program as the reader can type it', () => {
  const typed = (args) => `npx --allow-git=root github:${OURS} ${args}`
  const local = commands.find((one) => one.name === 'local')
  const help = `${programHelp(commands, 100, typed)}${commandHelp(local, 100, typed)}`
  expect(help).toContain(`\n  npx --allow-git=root github:${OURS} local --keep --rke2\n`)
  expect(help.replaceAll(`github:${OURS}`, '')).not.toMatch(/rke2-action (?!creates)/)
})

test('an option that is optional on the outside has no default, whatever is inside', () => {
  const local = optionsOf(commands.find((one) => one.name === 'local').inputs)
  expect(local.find(({ name }) => name === 'drills')).toMatchObject({
    fallback: undefined,
    isRequired: false,
  })
  expect(local.find(({ name }) => name === 'speed')).toMatchObject({ fallback: '20', isRequired: false })
})

test.each(['tcsh', 'constructor'])(
  'the unsupported shell %s is an error that lists the supported ones',
  (shell) => {
    expect(() => completion(shell, commands)).toThrow('completion: choose a shell: bash, zsh, fish')
  },
)
