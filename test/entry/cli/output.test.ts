import { afterEach, expect, jest, test } from '@jest/globals'
import { print, printFiles } from '../../../src/entry/cli/output.ts'
import { realClusterHint } from '../../../src/features/local/entry/cli/real-cluster-hint.ts'

const { columns } = process.stdout

afterEach(() => {
  jest.restoreAllMocks()
  process.stdout.columns = columns
})

test('a temporary file is not printed', () => {
  const lines: string[] = []
  jest.spyOn(process.stdout, 'write').mockImplementation((text) => lines.push(String(text)) > 0)
  const outputs = new Map([
    ['plan-path', '/tmp/run/plan.json'],
    ['directory', '/home/me/logs'],
  ])
  printFiles({ output: 'plain', command: [] }, outputs, '/tmp/run')
  expect(lines).toEqual(['Logs: /home/me/logs\n'])
})

test('a report that went to a device is not read again', () => {
  const lines: string[] = []
  jest.spyOn(process.stdout, 'write').mockImplementation((text) => lines.push(String(text)) > 0)
  printFiles({ output: 'plain', command: [] }, new Map([['report-path', '/dev/null']]))
  expect(lines).toEqual(['Report: /dev/null\n'])
})

test('sentences break at the width of the terminal, tables and commands do not', () => {
  const lines: string[] = []
  jest.spyOn(process.stdout, 'write').mockImplementation((text) => lines.push(String(text)) > 0)
  process.stdout.columns = 80
  const table = `  ${'cell  '.repeat(20)}end`
  print({ output: 'plain', command: [] }, `${realClusterHint(() => 'local')}\n${table}`)
  expect(lines.join('').split('\n').slice(0, 2)).toEqual([
    'This simulated cluster runs no containers. For kubectl create, helm install,',
    'Services and volumes, run:',
  ])
  expect(lines.join('')).toContain(table)
})
