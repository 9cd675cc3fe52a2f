import { expect, test } from '@jest/globals'
import { yamlObject } from '../../../src/decisions/values/yaml-object.ts'

test.each([
  ['YAML', 'servers: 3\ntags: [a=b]'],
  ['JSON, with tabs', '{\n\t"servers": 3,\n\t"tags": ["a=b"]\n}'],
])('%s', (_, text) => {
  expect(yamlObject(text)).toEqual({ value: { servers: 3, tags: ['a=b'] } })
})

test.each(['', '# nothing but a remark'])('%j is an empty mapping', (text) => {
  expect(yamlObject(text)).toEqual({ value: {} })
})

test.each([
  ['a list', '- servers: 3', 'must be a mapping, as in key: value, not a list'],
  [
    'no space after the colon',
    'servers:3',
    'must be a mapping, as in key: value, with a space after the colon',
  ],
  [
    'a space of a web page',
    'servers:\u00a03',
    'must be a mapping, as in key: value (it contains no-break spaces: replace them with normal ones)',
  ],
  ['a path', 'cilium/values.yaml', 'must be a mapping, as in key: value, not the path of a file'],
  ['a word', 'all', 'must be a mapping, as in key: value'],
  ['a tab', 'a:\n\tb: 1', expect.stringMatching(/^not YAML: Tabs are not allowed .*line 2/)],
  ['two documents', 'a: 1\n---\nb: 2', expect.stringMatching(/^not YAML: .*multiple documents/)],
  ['a Markdown block', '```yaml\na: 1\n```', expect.stringMatching(/Markdown/)],
  ['a list in 10,000 lists', '['.repeat(10_000), 'not YAML: nested too deeply'],
  ['a list in 5,000 others, without brackets', '- '.repeat(5000), expect.stringMatching(/^not YAML: nested/)],
  ['an alias of nothing', 'a: *b', expect.stringMatching(/^not YAML: Unresolved alias/)],
])('%s is rejected with a hint', (_, text, fault) => {
  expect(yamlObject(text)).toEqual({ fault })
})
