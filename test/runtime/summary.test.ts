import { expect, test } from '@jest/globals'
import { fitSummary } from '../../src/runtime/summary.ts'

const MIB = 1024 * 1024
const bytes = (text: string) => Buffer.byteLength(text)

test('Markdown that fits is unchanged, to the last byte', () => {
  const whole = `${'ü'.repeat(MIB / 2 - 5)}\n`
  expect(fitSummary(whole, 9)).toBe(whole)
})

test('longer Markdown is truncated at a line, and the note is outside of open blocks', () => {
  const evidence = 'pr-42-server-1 → pr-42-agent-7: no answer\n'.repeat(MIB / 40)
  const output = fitSummary(
    `## ❌\n\n<details><summary>Evidence</summary>\n\n\`\`\`text\n${evidence}\`\`\`\n\n</details>\n`,
    500_000,
  )
  expect(bytes(output)).toBeLessThanOrEqual(MIB - 500_000)
  expect(bytes(output)).toBeGreaterThan(MIB - 500_500)
  expect(output).toMatch(/: no answer\n```\n\n<\/details>\n\n\n\*\*Truncated:\*\* .*1 MiB/)
})

test('without room for the note nothing is written, as GitHub would discard the whole summary', () => {
  expect(fitSummary('## More\n', MIB - 3)).toBe('')
})
