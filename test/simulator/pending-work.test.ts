import { appendFile, readFile, writeFile } from 'node:fs/promises'
import { devNull } from 'node:os'
import { expect, test } from '@jest/globals'
import { skipWaits } from './skip-waits.ts'

test.each([
  ['readFile', () => readFile('package-lock.json')],
  ['writeFile', () => writeFile(devNull, Buffer.alloc(1e6))],
  ['appendFile', () => appendFile(devNull, 'a')],
])('virtual time stands still during %s', async (_, work) => {
  const time = skipWaits()
  const start = time.now()
  setInterval(() => {}, 1000)
  for (let round = 0; round < 50; round++) await work()
  expect(time.now()).toBe(start)
})
