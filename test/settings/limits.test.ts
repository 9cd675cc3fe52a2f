import { mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from '@jest/globals'
import * as z from 'zod'
import type { UserError } from '../../src/runtime/errors.ts'
import { parseInputs } from '../../src/runtime/inputs.ts'
import { settings } from '../../src/settings/table/settings.ts'

function faultsOf(name: string, value: string): string[] {
  try {
    parseInputs(z.object({ [name]: settings[name] }), { [name]: value })
    return []
  } catch (error) {
    return (error as UserError).faults.map(({ message }) => message)
  }
}

test.each([
  ['ttl', /too large/, '99999999d'],
  ['ttl', /must be a number with/, '99999999'],
  ['iam-path', /at most 512 characters/, `/${'a'.repeat(600)}/`],
  ['iam-path', /only letters/, '/a b/'],
  ['instance-profile', /at most 128 characters/, 'a'.repeat(129)],
  ['backup-to', /at most 900 characters/, `s3://acme/${'a'.repeat(900)}`],
  ['artifact-url', /at most 2000 characters/, `https://a.example/${'a'.repeat(2000)}`],
  ['tags', /"team=\\u001b\[2J" has the invisible character U\+001B/, 'team=\x1b[2J'],
  ['subnet-ids', /^"<5000 characters>" is not a subnet id/, 'a'.repeat(5000)],
])('%s is refused with the reason %s', (name, reason, value) =>
  expect(faultsOf(name, value)).toEqual([expect.stringMatching(reason)]),
)

test.each([
  ['ttl', '999999s'],
  ['iam-path', `/${'a'.repeat(510)}/`],
])('%s is accepted at its limit', (name, value) => expect(faultsOf(name, value)).toEqual([]))

test('the faults of a long list are counted', () => {
  const faults = faultsOf('subnet-ids', Array.from({ length: 100 }, (_, index) => index).join())
  expect(faults).toContain('and 80 more')
  expect(faults.length).toBeLessThan(25)
})

test('too many manifests are refused before one is read', () => {
  const directory = mkdtempSync(join(tmpdir(), 'many-manifests-'))
  // Reading any of these would be another fault.
  for (let index = 0; index < 51; index++) mkdirSync(join(directory, `${index}.yaml`))
  const faults = faultsOf('manifests', directory)
  rmSync(directory, { recursive: true })
  expect(faults).toEqual([expect.stringContaining('51 files, but at most 50')])
})
