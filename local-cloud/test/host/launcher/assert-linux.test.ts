import { expect, test } from '@jest/globals'
import { assertLinux } from '../../../src/host/launcher/assert-linux.ts'

test.each([
  ['darwin', /needs Linux.*this is macOS/, 'Run it in a Linux virtual machine. Or use up.'],
  ['win32', /needs Linux.*this is Windows/, 'Run it in WSL 2.'],
])('%s is refused with what works instead', (platform, message, hint) => {
  const assert = () => assertLinux(' Or use up.', platform)
  expect(assert).toThrow(message)
  expect(assert).toThrow(expect.objectContaining({ hint }))
})

test('Linux is accepted', () => {
  expect(() => assertLinux('', 'linux')).not.toThrow()
})
