import { afterEach, expect, jest, test } from '@jest/globals'
import { print, printFiles, printRecord } from '../../../src/entry/cli/output.ts'
import { printerOf } from '../../../src/entry/cli/printer.ts'
import { realClusterHint } from '../../../src/features/local/real-cluster-hint.ts'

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

test('JSON keeps its values, in a form that neither a runner nor a terminal obeys', () => {
  const lines: string[] = []
  jest.spyOn(process.stdout, 'write').mockImplementation((text) => lines.push(String(text)) > 0)
  const error = '##[error]\x9b2J'
  printRecord({ output: 'json', command: [] }, 'result', { error })
  expect(lines[0]).not.toMatch(/##\[|\x9b/)
  expect(JSON.parse(lines[0])).toEqual({ type: 'result', error })
})

test('a terminal gets colors, but no other control sequence', () => {
  const write = jest.fn()
  printerOf({ isTTY: true, write } as never)('\x1b[31mred\x1b[39m \x1b[2Jtext')
  expect(write).toHaveBeenCalledWith('\x1b[31mred\x1b[39m text\n')
})
