import { expect, test } from '@jest/globals'
import { describeError } from '../../src/runtime/errors.ts'
import { withPath } from '../../src/runtime/write-fault.ts'

test('a full disk is named with the path', async () => {
  // Node's error for a failed write has no path.
  const full = Object.assign(new Error('no space left on device'), { code: 'ENOSPC', syscall: 'write' })
  const failed = withPath('/logs/a', () => Promise.reject(full))
  expect(await failed.catch(describeError)).toBe(
    '/logs/a can’t be written: this machine’s disk is full\n→ Free some disk space, and try again.',
  )
})

test('any other error stays as it is', async () => {
  const error = new Error('broken')
  expect(await withPath('/x', () => Promise.reject(error)).catch((thrown) => thrown)).toBe(error)
  expect(await withPath('/x', () => 7)).toBe(7)
})
