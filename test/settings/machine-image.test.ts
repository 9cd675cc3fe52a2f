import { expect, test } from '@jest/globals'
import { lacksSsmAgent } from '../../src/settings/values/machine-image.ts'

test.each([
  ['AlmaLinux OS 9.6.20250522 x86_64', false],
  ['suse-sles-15-sp6-v20250130-hvm-ssd-x86_64', false],
  ['Rocky-9-EC2-Base-9.6-20250531.0.x86_64', true],
])('the public image %s lacks the SSM agent: %s', (name, lacks) => {
  expect(lacksSsmAgent(name)).toBe(lacks)
})
