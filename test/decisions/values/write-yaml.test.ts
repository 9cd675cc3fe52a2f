import { expect, test } from '@jest/globals'
import { goScalar } from '../../../src/decisions/values/go-scalar.ts'
import { writeYaml } from '../../../src/decisions/values/write-yaml.ts'

// The values are those of sigs.k8s.io/yaml v1.6.0.
const TYPED: [string, unknown][] = [
  ['no', false],
  ['On', true],
  ['0644', 420],
  ['0o17', 15],
  ['-0X1F', -31],
  ['089', 89],
  ['1_000', 1000],
  ['1.10', 1.1],
  ['1e3', 1000],
]

test.each(TYPED)('Go reads %s as %s, so such a text gets quotes', (source, value) => {
  expect(goScalar(source)).toBe(value)
  expect(writeYaml({ a: source })).toBe(`a: "${source}"\n`)
})

test.each(['2026-01-02', '1:30', 'e5', '.', '1.2.3', 'nO'])('Go reads %s as text', (source) => {
  expect(goScalar(source)).toBe(source)
})

test('a 64-bit number keeps its digits', () => {
  expect(writeYaml([goScalar('9007199254740993')])).toBe('- 9007199254740993\n')
})

test('what Go takes for a line break or for indentation is escaped', () => {
  expect(writeYaml(['a\u2028b\x85', '\tb\n'])).toBe('- "a\\u2028b\\u0085"\n- "\\tb\\n"\n')
})
