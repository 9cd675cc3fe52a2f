import { expect, test } from '@jest/globals'
import { yamlObject } from '../../../src/decisions/values/yaml-object.ts'

test.each([
  ['YAML', 'servers: 3\ntags: [a=b]'],
  ['JSON, with tabs', '{\n\t"servers": 3,\n\t"tags": ["a=b"]\n}'],
])('%s', (_, text) => {
  expect(yamlObject(text)).toHaveProperty('value', { servers: '3', tags: ['a=b'] })
})

test.each(['', '# nothing but a remark'])('%j is an empty mapping', (text) => {
  expect(yamlObject(text)).toHaveProperty('value', {})
})

test.each([
  ['a list', '- servers: 3', 'must be a mapping, as in key: value, not a list'],
  [
    'no space after the colon',
    'servers:3',
    'must be a mapping, as in key: value, with a space after the colon',
  ],
  ['a space of a web page', 'servers:\u00a03', expect.stringMatching(/^line 1: .*no-break spaces/)],
  ['a path', 'cilium/values.yaml', 'must be a mapping, as in key: value, not the path of a file'],
  ['a word', 'all', 'must be a mapping, as in key: value'],
  ['a tab', 'a:\n\tb: 1', expect.stringMatching(/^not YAML: Tabs are not allowed .*line 2/)],
  ['two documents', 'a: 1\n---\nb: 2', expect.stringMatching(/^line 3: a second document/)],
  ['a Markdown block', '```yaml\na: 1\n```', expect.stringMatching(/Markdown/)],
  ['a list in 10,000 lists', '['.repeat(10_000), expect.stringMatching(/100 levels/)],
  ['a list in 5,000 others, without brackets', '- '.repeat(5000), expect.stringMatching(/100 levels/)],
  ['an alias of nothing', 'a: *b', expect.stringMatching(/^not YAML: Unresolved alias/)],
  ['an alias of itself', 'a: &a [*a]', expect.stringMatching(/^line 1: .*inside its own anchor/)],
  ['a key that is there twice', 'a: 1\nb: 2\na: 3', expect.stringMatching(/^line 3: the key "a"/)],
  ['a template', 'a: {{ name }}', expect.stringMatching(/^line 1: .*template/)],
  [
    'a password that begins with !',
    'password: !secret',
    expect.stringMatching(/^line 1: (?!.*secret).*quotes/),
  ],
  ['a merge of a word', '<<: word', expect.stringMatching(/<< needs a mapping/)],
  ['bytes that are not text', 'a: !!binary Wm/r', expect.stringMatching(/^line 1: .*not UTF-8/)],
])('%s is rejected with a hint', (_, text, fault) => {
  expect(yamlObject(text)).toMatchObject({ fault })
})

test.each(['a: b\n---\n', '---\na: b\n---\n# end\n...\n', '---\n---\na: b', '--- { a: b }'])(
  '%j is one document',
  (text) => {
    expect(yamlObject(text)).toHaveProperty('value', { a: 'b' })
  },
)

test('aliases and merges are expanded, and a mapping’s own keys win', () => {
  const text = 'a: &a { x: 1, z: 1 }\nb: { x: 2, <<: [*a, { z: 3, w: 3 }] }'
  expect(yamlObject(text)).toHaveProperty('value.b', { x: '2', z: '1', w: '3' })
})

const times = (count: number, line: (at: number) => string) =>
  Array.from({ length: count }, (_, at) => line(at)).join('')

test.each<[RegExp, number, (count: number) => string]>([
  [/larger than 1 MiB/, 1024 * 1024, (count) => 'a: '.padEnd(count, 'x')],
  [/more than 20000 lines/, 20_000, (count) => '#\n'.repeat(count)],
  [/more than 10000 keys and values/, 4999, (count) => times(count, (at) => `k${at}: v\n`)],
  [/more than 100 levels/, 100, (count) => `${'{a: '.repeat(count)}b${'}'.repeat(count)}`],
  [/more than 100 levels/, 100, (count) => `${times(count, (at) => `\n${' '.repeat(at)}a:`)} b`],
  [
    /aliases .* 100 levels/,
    99,
    (count) => times(count, (at) => `k${at}: &k${at} [${at ? `*k${at - 1}` : 'x'}]\n`),
  ],
  [/more than 1000 aliases/, 1000, (count) => `a: [&a x${', *a'.repeat(count)}]`],
  [/aliases .* 10000 keys/, 97, (count) => `a: &a [${'x,'.repeat(100)}]\nb: [${'*a,'.repeat(count)}]`],
  [/aliases .* 1 MiB/, 9, (count) => `a: &a ${'x'.repeat(100_000)}\nb: [${'*a,'.repeat(count)}]`],
])('the limit %s is exact', (fault, most, textOf) => {
  expect('value' in yamlObject(textOf(most))).toBe(true)
  expect((yamlObject(textOf(most + 1)) as { fault?: string }).fault).toMatch(fault)
})
