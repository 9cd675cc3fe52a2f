// biome-ignore-all lint/suspicious/noTemplateCurlyInString: lines of .env files
import { expect, test } from '@jest/globals'
import * as z from 'zod'
import { runEnv } from '../../../src/features/workflow-steps/secret-variables.ts'
import { masksOf } from '../../../src/features/workflow-steps/variable-masks.ts'
import { variableWarnings } from '../../../src/features/workflow-steps/variable-warnings.ts'
import { parseInputs } from '../../../src/runtime/inputs.ts'

function read(text: string, usesAws = true) {
  const variables = parseInputs(z.object({ 'run-env': runEnv }), { 'run-env': text })['run-env']
  return {
    values: Object.fromEntries(variables.map(({ name, value }) => [name, value])),
    masks: masksOf(variables),
    warnings: variableWarnings(variables, { env: { PATH: '/bin', GITHUB_OUTPUT: 'file' }, usesAws }),
  }
}

const FIRST = 'aB3+'.repeat(19)

test.each([
  ['A=s3cr3t', 's3cr3t'],
  ['\ufeff# shop\r\n\r\n  A=s3cr3t\r\n', 's3cr3t'],
  ['A=pa$$word#1=it’s', 'pa$$word#1=it’s'],
  ['A={"user": "me"}', '{"user": "me"}'],
  ['A=', ''],
  ['export A=s3cr3t', 's3cr3t'],
  ['A = s3cr3t # staging', 's3cr3t'],
  ['export A="s3cr3t # 1" # staging', 's3cr3t # 1'],
  ["export A='s3$cr\\3t'", 's3$cr\\3t'],
])('%j gives %j without a warning', (text, A) => {
  expect(read(text)).toEqual({ values: { A }, masks: A ? [A] : [], warnings: [] })
})

test.each([
  ['"s3cr3t"', 'quotes'],
  ["'s3cr3t'", 'quotes'],
  ['“s3cr3t”', 'quotes'],
  ['s3cr3t # staging', 'a comment'],
  ['"s3cr3t" # staging', 'quotes and a comment'],
  ['s3cr3t ', 'surrounding spaces'],
  [' s3cr3t', 'surrounding spaces'],
])('A=%s keeps its released meaning, with a warning, and both readings are masked', (A, cause) => {
  const { values, masks, warnings } = read(`\n\nA=${A}\nB=`)
  expect(values).toEqual({ A, B: '' })
  expect(new Set(masks)).toEqual(new Set([A.trim(), 's3cr3t']))
  expect(warnings).toEqual([expect.stringContaining(`line 3 has ${cause}, `)])
})

test.each([
  [`A=${FIRST}\nAbCdEfGhIj==`, 'line 2 looks like the end of the base64 in line 1'],
  ['A="s3cr3t', 'line 1 opens a quote'],
  ['A=s3cr3t\nB=postgres://me:${A}@db', 'line 2 refers to another variable'],
  ['B=1', 'line 1 has a short value'],
  ['AWS_SECRET_ACCESS_KEY=s3cr3t', 'line 1 replaces the job’s own AWS_SECRET_ACCESS_KEY'],
  ['GITHUB_OUTPUT=s3cr3t', 'line 1 replaces'],
])('%j gets a warning', (text, warning) => {
  expect(read(text).warnings).toEqual([expect.stringContaining(warning)])
  expect(read(text).warnings.join()).not.toMatch(/s3cr3t|AbCd/)
})

test('PATH gets both of its warnings', () => {
  expect(read('PATH=$PATH:/opt/bin').warnings.join()).toMatch(/own PATH.*not expanded/)
})

test.each([`A=${'a1'.repeat(32)}\nTIMEOUT=`, 'GITHUB_TOKEN=s3cr3t', 'AWS_ACCESS_KEY_ID=s3cr3t'])(
  '%j gets no warning on the runner',
  (text) => expect(read(text, false).warnings).toEqual([]),
)

test('masks cover wrapped base64 and a replaced value, but no short text that the command doesn’t get', () => {
  expect(read(`A=${FIRST}\nAbCdEfGhIj==\nB=former\nB="true"`).masks).toEqual([
    FIRST,
    `${FIRST}AbCdEfGhIj==`,
    'former',
    '"true"',
  ])
})

test.each([
  [`A=${FIRST}\n${FIRST}\n1s3cr3t+`, /line 1 begins a value of several lines.*base64 -w0/],
  ['A="-----BEGIN KEY-----\ns3cr3t+\n-----END KEY-----"', /line 1 begins a value of several lines/],
  ['A={\n  "key": "s3cr3t"\n}', /line 1 begins a value of several lines/],
  ['\nA=\ns3cr3t', /line 3 has no =/],
  ['A: s3cr3t=', /line 1 has a colon/],
  ['my-key=s3cr3t', /line 1 has an invalid name/],
  ['export A="s3cr3t\\n"', /line 1 has a backslash/],
  ['export A=$s3cr3t', /line 1 has a backslash, a \$/],
  ['export A="s3cr3t', /line 1 opens a quote/],
])('%j is refused once, without being quoted', (text, cause) => {
  expect(() => read(text)).toThrow(cause)
  expect(() => read(text)).toThrow(/^1 input is invalid(?!.*s3cr3t)/s)
})

test.each([
  'export A=token1 B=token2',
  'A=token1 B=token2',
  'export A=token1; export B=token2',
  'A=token1;B=token2;',
  'export A=token1 && export B=token2 # staging',
  'A=token1, B=token2',
  'A="token1" B=\'token2\'',
  'A=token1\tB=token2',
  'A = token1 B = token2',
  'A=token1\\nB=token2',
])('%j gets a warning, and each value is masked', (text) => {
  const { values, masks, warnings } = read(text)
  expect(Object.keys(values)).toEqual(['A'])
  expect(masks).toEqual(expect.arrayContaining(['token1', 'token2']))
  expect(warnings).toEqual([expect.stringContaining('line 1 seems to set several variables')])
  expect(warnings.join()).not.toMatch(/token\d/)
})

test.each(['export A=token1;', 'A="token1";'])('%j keeps its semicolon, with a warning', (text) => {
  expect(read(text).masks).toContain('token1')
  expect(read(text).warnings).toEqual([expect.stringContaining('line 1 ends with a semicolon')])
})

test.each([
  'DSN=host=db user=shop sslmode=require',
  'CONNECTION=Server=db;Database=cluster;',
  "export A='token1 B=token2'",
  'URL=https://example.com/?a=1&b=2,c=3',
])('%j is one value', (text) => {
  const { values, masks, warnings } = read(text)
  expect([masks, warnings]).toEqual([Object.values(values), []])
})
