import { expect, test } from '@jest/globals'
import * as z from 'zod'
import { actionYml, inputRows } from '../../bin/build/action-yml.ts'
import { inputTable, withTables } from '../../bin/build/readme-tables.ts'
import { finalScreen, runPicture } from '../../bin/build/run-picture.ts'
import { workflowInputs } from '../../bin/build/workflow-inputs.ts'
import { withInputs } from '../../bin/build/workflow-yml.ts'
import { REUSABLE, reusable, textOf } from '../workflows/workflow-files.ts'

const inputs = z.object({
  name: z.string().describe('Its name.'),
  size: z.enum(['small', 'large']).prefault('small').describe('How big.'),
  quiet: z.stringbool().prefault('false').describe('Say less.'),
})

const aRow = { name: 'x', description: '', required: false, default: undefined, choices: [] }

test('reads required, default and choices from the schema', () => {
  expect(inputRows(inputs)).toEqual([
    { name: 'name', description: 'Its name.', required: true, default: undefined, choices: [] },
    { name: 'size', description: 'How big.', required: false, default: 'small', choices: ['small', 'large'] },
    { name: 'quiet', description: 'Say less.', required: false, default: 'false', choices: [] },
  ])
})

test('an input without a description is an error', () => {
  expect(() => inputRows(z.object({ name: z.string() }))).toThrow('input name has no description')
})

test('an action runs on node24 with its entry point', () => {
  const text = actionYml(
    {
      id: 'x',
      name: 'X',
      description: 'Does x.',
      icon: 'zap',
      inputs,
      outputs: { verdict: 'pass or fail' },
      run: async () => {},
    },
    '../../dist/x',
  )
  expect(text).toContain('using: node24')
  expect(text).toContain('main: ../../dist/x/index.js')
  expect(text).not.toContain('post:')
})

test('text around the tables is kept', () => {
  const readme =
    '# X\n\nWords.\n\n<!-- generated: inputs and outputs -->\nold\n<!-- /generated -->\n\nMore words.\n'
  expect(withTables(readme, 'new', 'README.md')).toBe(
    '# X\n\nWords.\n\n<!-- generated: inputs and outputs -->\n\nnew\n\n<!-- /generated -->\n\nMore words.\n',
  )
  expect(() => withTables('# X\n', 'new', 'README.md')).toThrow('README.md needs the marks')
})

test('the inputs of a workflow replace what is between its marks, with the type of their default', () => {
  const workflow = (between: string) =>
    `on:\n  workflow_call:\n    # generated from bin/build/workflow-inputs.ts\n${between}    # /generated\njobs: {} # kept\n`
  const declared = {
    name: { description: 'Default: none.', required: true },
    size: { description: 'How big.', default: -1 },
  } as const
  expect(withInputs(workflow('    old\n'), declared, 'x.yml')).toBe(
    workflow(`    inputs:
      name:
        description: 'Default: none.'
        type: string
        required: true
      size:
        description: How big.
        type: number
        default: -1
`),
  )
  expect(() => withInputs('on: push\n', declared, 'x.yml')).toThrow('x.yml needs the marks')
})

test('every reusable workflow has the inputs of the table', () => {
  const tabled = Object.entries(workflowInputs).map(([name, declared]) => ({
    file: `${REUSABLE}/${name}.yml`,
    declared,
  }))
  expect(tabled.map(({ file }) => file).toSorted()).toEqual(reusable.toSorted())
  for (const { file, declared } of tabled) expect(textOf(file)).toBe(withInputs(textOf(file), declared, file))
})

test('a placeholder in a description is text, not HTML', () => {
  expect(inputTable([{ ...aRow, description: 'Fetched from <version>/<file>, such as `<a>`.' }])).toContain(
    'from &lt;version>/&lt;file>, such as `<a>`.',
  )
})

test('the picture shows what was left on the screen, up to the figures, and the last line', () => {
  const progress =
    'title\r\n⠋ waiting\r\nsoon\r\n\u001b[2A\u001b[G\u001b[2K\u001b[1B\u001b[2K\u001b[1A\u001b[G'
  const screen = finalScreen(`${progress}\u001b[32m✓\u001b[39m a  <b>\r\n\r\n  Topology\r\n\r\nend\r\n`)
  const picture = runPicture(screen)
  expect([...picture.matchAll(/>([^<]+)<\/tspan>/g)].map(([, text]) => text)).toEqual([
    '$ npm start',
    'title',
    '✓',
    'a',
    '&lt;b&gt;',
    '…',
    'end',
  ])
  expect(picture).toContain('class="green">✓')
})
