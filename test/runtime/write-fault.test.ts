import { writeFile } from 'node:fs/promises'
import { expect, test } from '@jest/globals'
import { describeError } from '../../src/runtime/errors.ts'
import { withPath } from '../../src/runtime/write-fault.ts'

test('a full disk is named with the path', async () => {
  // Every write to this device fails as on a full disk.
  const failed = withPath('/dev/full', () => writeFile('/dev/full', 'text'))
  expect(await failed.catch(describeError)).toBe(
    '/dev/full can’t be written: this machine’s disk is full\n→ Free some disk space, and try again.',
  )
})

test('any other error stays as it is', async () => {
  const error = new Error('broken')
  expect(await withPath('/x', () => Promise.reject(error)).catch((thrown) => thrown)).toBe(error)
  expect(await withPath('/x', () => 7)).toBe(7)
})
