import { execFileSync } from 'node:child_process'
import { expect, test } from '@jest/globals'

test('a release gets one from the committed files alone', () => {
  const { components } = JSON.parse(
    execFileSync(process.execPath, ['bin/build/sbom.mjs'], { encoding: 'utf8' }),
  )
  const names = components.map(({ name }: { name: string }) => name)
  expect(names).toEqual(expect.arrayContaining(['@aws-sdk/client-ec2', 'zod']))
  expect(names).not.toContain('jest')
})
