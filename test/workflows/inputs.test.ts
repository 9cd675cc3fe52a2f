import { readdirSync } from 'node:fs'
import { describe, expect, test } from '@jest/globals'
import { settings } from '../../src/settings/table/settings.ts'
import { actionsIn } from './repositories.ts'
import {
  actionOf,
  callInputsOf,
  type Inputs,
  ownPath,
  reusable,
  textOf,
  workflowOf,
} from './workflow-files.ts'

// Settings that a reusable workflow chooses itself, and the name, which it may choose for a temporary cluster.
const OWN = ['role-to-assume', 'teardown', 'cluster-name', 'environment', 'runs-on', 'run']

/** If a default depends on another input, the description has the usual one first. */
const defaultsOf = ({ default: fixed, description = '' }: Inputs[string]) => [
  String(fixed ?? ''),
  / Default: ([\w-]+)/.exec(description)?.[1],
]

describe.each(reusable)('%s', (file) => {
  const actions = Object.values(workflowOf(file).jobs)
    .flatMap((job) => job.steps)
    .flatMap(({ uses = '' }): Inputs[] => {
      const path = ownPath(uses)
      return path ? [actionOf(`${path}/action.yml`).inputs] : []
    })

  test('uses each of its inputs', () => {
    const used = textOf(file).match(/(?<=\binputs\.)[\w-]+/g)
    expect(used).toEqual(expect.arrayContaining(Object.keys(callInputsOf(file))))
  })

  test.each(Object.entries(callInputsOf(file)).filter(([name]) => !OWN.includes(name)))(
    '%s has the default of the action that it is for',
    (name, input) => {
      const theirs = actions.flatMap((inputs) => inputs[name] ?? [])
      // A number can't be empty.
      const fixed = input.default === -1 ? '' : String(input.default ?? '')
      expect(input.required ? [''] : theirs.flatMap(defaultsOf)).toContain(fixed)
    },
  )
})

test('no action with config has a default for a setting, which GitHub would pass like a typed value', () => {
  const filled = actionsIn('.').flatMap((name) => {
    const { inputs } = actionOf(`actions/${name}/action.yml`)
    const names = 'config' in inputs ? Object.keys(settings) : []
    return names.filter((input) => inputs[input]?.default !== undefined).map((input) => `${name}: ${input}`)
  })
  expect(filled).toEqual([])
})

const stepsOf = (file: string) => Object.values(workflowOf(file).jobs).flatMap((job) => job.steps ?? [])

test.each(reusable.filter((file) => 'config' in callInputsOf(file)))(
  '%s passes config to every action that reads it, up to provision-nodes, which passes it on',
  (file) => {
    const last = stepsOf(file).findIndex(({ id }) => id === 'provision-nodes')
    const without = stepsOf(file)
      .slice(0, last + 1 || undefined)
      .filter(({ uses = '', with: given }) => {
        const path = ownPath(uses)
        return path && 'config' in actionOf(`${path}/action.yml`).inputs && !given?.['config']
      })
    expect(without.map(({ uses }) => uses)).toEqual([])
  },
)

test.each([
  ...reusable,
  ...readdirSync('workflows')
    .filter((name) => name.endsWith('.yml'))
    .map((name) => `workflows/${name}`),
])(
  'no default of %s overrides the size, the version or the lifetime in config, or of a cluster that exists',
  (file) => {
    const { workflow_call: call, workflow_dispatch: form } = workflowOf(file).on
    const inputs = { ...call?.inputs, ...form?.inputs }
    // This form needs a ttl for a new cluster. Its own tests show that config wins over the default.
    const lifetime = file.endsWith('create-ephemeral-cluster.yml') ? [] : ['ttl']
    for (const name of ['servers', 'agents', 'rke2-version', ...lifetime])
      expect([undefined, '', -1, 'default']).toContain(inputs[name]?.default)
  },
)
