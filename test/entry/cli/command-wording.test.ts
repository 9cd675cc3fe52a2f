import { afterEach, expect, test } from '@jest/globals'
import { commandWording } from '../../../src/entry/cli/command-wording.ts'
import { inputNoun, settingOf, step, thisStep, useWording } from '../../../src/runtime/next-step.ts'

afterEach(() => useWording())

const sentences = () => [
  `Run ${step(['provision-nodes', 'join-servers'], { servers: 3 })}.`,
  `Run ${step('verify-ha')} again.`,
  `Run ${step('sweep', { 'dry-run': true })}.`,
  `Set ${settingOf('balancer', 'none')}, and run ${thisStep()} again.`,
]

test('an action names actions', () => {
  expect(sentences()).toEqual([
    'Run provision-nodes, then join-servers with servers: 3.',
    'Run verify-ha again.',
    'Run sweep with dry-run: true.',
    'Set balancer: none, and run the action again.',
  ])
})

test('the command line names its own commands', () => {
  useWording(commandWording('up', 'pr-42', (args) => `rke2-action ${args}`))
  expect(sentences()).toEqual([
    'Run rke2-action up pr-42 --servers 3.',
    'Run rke2-action verify pr-42 again.',
    'Run rke2-action sweep --dry-run.',
    'Set --balancer none, and run the same command again.',
  ])
  expect(inputNoun()).toBe('option')
})

test('the cluster of local is no other command’s', () => {
  useWording(commandWording('local', undefined, (args) => `npm start -- ${args}`))
  expect(step(['provision-nodes', 'join-servers'])).toBe('npm start -- local')
  expect(step('node-logs')).toBe('npm start -- local --keep')
})
