import { expect, test } from '@jest/globals'
import { plain, table } from '../../src/runtime/markdown-table.ts'

test('renders names, alignment and rows', () => {
  expect(table(['', 'zone', { right: 'servers' }], [['✅', 'eu-west-1a', '3']])).toBe(
    ['| | zone | servers |', '|---|---|--:|', '| ✅ | eu-west-1a | 3 |'].join('\n'),
  )
})

test('text can’t end a cell, and markup is kept', () => {
  expect(table(['a'], [['`x | y`\n**z**']])).toContain('\n| `x \\| y` **z** |')
})

test.each([
  ['a tag', '<img src=x>', '&lt;img src=x>'],
  ['code', '`rm`', "'rm'"],
  ['a link', '[here](http://x)', '\\[here\\](http://x)'],
  ['lines', 'a\n\n# b', 'a # b'],
  ['an escape', 'a \\', 'a \\\\'],
])('plain text contains no markup: %s', (_name, text, shown) => {
  expect(plain(text)).toBe(shown)
})

test('a backslash in the text does not undo the escape of the cell', () => {
  expect(table(['a'], [[plain('x\\|y')]])).toContain('\n| x\\\\\\|y |')
})
