import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from '@jest/globals'
import { allActions } from '../../../src/entry/all-actions.ts'
import { entries } from '../../../src/settings/table/inputs.ts'
import { root } from '../../workflows/repositories.ts'

const source = join(root, 'src')

const isEntry = (text: string) => text.includes('satisfies Record<string, Setting>')

/** The program without comments and without the entries themselves. */
const code = readdirSync(source, { recursive: true, encoding: 'utf8' })
  .filter((file) => file.endsWith('.ts'))
  .map((file) => readFileSync(join(source, file), 'utf8'))
  .filter((text) => !isEntry(text))
  .join('\n')
  .replaceAll(/\/\*[\s\S]*?\*\/|(?<!:)\/\/.*/g, '')

const property = (name: string) => name.replace(/-(\w)/g, (_, letter: string) => letter.toUpperCase())

/** `spec.volumeSize`, or `{ volumeSize }` of an argument. A name of one word may also be read from something else. */
const isRead = (name: string) =>
  new RegExp(`((spec|settings|requested|options)\\.|[{,]\\s*)${property(name)}\\b`).test(code)

/** `inputs['dry-run']`, `inputs.restart`, or `{ 'dry-run': dryRun }` of an argument. */
const isReadByRun = (name: string) =>
  new RegExp(`(\\['${name}'\\]|(inputs|given|options)\\.${name}\\b|'?\\b${name}'?: \\w+[,} ])`).test(code)

test('nothing is accepted and then ignored: the program reads every setting', () => {
  expect(Object.keys(entries).filter((name) => !isRead(name))).toEqual([])
})

test.each(allActions.map(({ id, inputs }) => [id, Object.keys(inputs.shape)]))(
  'and what else the action %s has',
  (_, names) => {
    expect(names.filter((name) => !(name in entries) && !isReadByRun(name))).toEqual([])
  },
)

test('an input that nothing reads is found', () => {
  expect(isRead('read-by-nothing')).toBe(false)
  expect(isReadByRun('read-by-nothing')).toBe(false)
})
