import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test } from '@jest/globals'
import { createOnce } from '../../bin/create-once.mjs'

let cache = ''
beforeEach(() => {
  cache = mkdtempSync(join(tmpdir(), 'create-once-'))
})
afterEach(() => rmSync(cache, { recursive: true }))

const fetchTool = (fill) => readFileSync(createOnce(join(cache, 'tool-1'), 'tool', fill), 'utf8')
const writing = (text: string) => (draft: string) => writeFileSync(join(draft, 'tool'), text)

test('a tool is fetched once', () => {
  expect([fetchTool(writing('first')), fetchTool(writing('second'))]).toEqual(['first', 'first'])
})

test('of two runs at once, both get the tool of the one that ends first', () => {
  const slow = (draft: string) => {
    writing('slow')(draft)
    expect(fetchTool(writing('fast'))).toBe('fast')
  }
  expect(fetchTool(slow)).toBe('fast')
  expect(readdirSync(cache)).toEqual(['tool-1'])
})

test('a download without the tool fails, and leaves nothing', () => {
  expect(() => fetchTool((draft) => writeFileSync(join(draft, 'other'), ''))).toThrow('has no tool')
  expect(readdirSync(cache)).toEqual([])
})

test('half a folder of an earlier run is replaced', () => {
  mkdirSync(join(cache, 'tool-1', 'half'), { recursive: true })
  expect(fetchTool(writing('whole'))).toBe('whole')
  expect(readdirSync(join(cache, 'tool-1'))).toEqual(['tool'])
})
