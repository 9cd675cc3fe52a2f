import { expect, test } from '@jest/globals'
import { allActions } from '../../src/entry/all-actions.ts'
import { commandGroups } from '../../src/entry/cli/command-groups.ts'
import { commands } from '../../src/entry/cli/commands.ts'
import { entries } from '../../src/settings/table/inputs.ts'
import { filesOf } from '../repository-files.ts'
import { textOf } from '../workflows/workflow-files.ts'

// Lower layers may not import the list of operations, so the type checker can't find these mistakes.

const ids = allActions.map(({ id }) => (id === '.' ? 'cluster' : id))

/** The actions that the advice in some code names. */
const advisedIn = (code: string) =>
  [...code.matchAll(/(?:\bstep\(|finishWith: )\s*('[\w-]+'|\[[^\]]*\])/g)].flatMap(
    ([, names = '']) => names.match(/(?<=')[\w-]+(?=')/g) ?? [],
  )

test('advice names only actions that exist', () => {
  const advised = filesOf('src/*.ts')
    .map(textOf)
    .filter((code) => code.includes('/next-step.ts'))
    .flatMap(advisedIn)
  expect(advised.length).toBeGreaterThan(50)
  expect(advised.filter((name) => !ids.includes(name))).toEqual([])
  expect(advisedIn("step('down'), step(['up', 'load'], { ttl: '1h' })")).toEqual(['down', 'up', 'load'])
})

test('settings name only actions that exist', () => {
  const named = Object.values(entries).flatMap(({ actions }) => actions)
  expect(named.filter((name) => ![...ids, 'on-cluster', 'local'].includes(name))).toEqual([])
})

test('each command has its own name, and is in one group of the help', () => {
  expect(new Set(commands.map(({ name }) => name)).size).toBe(commands.length)
  expect(Object.values(commandGroups).flat()).toEqual([...commands.map(({ name }) => name), 'completion'])
})
