import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from '@jest/globals'
import { deletePrivateFiles, makeTemporaryDirectory } from '../../../src/entry/cli/temporary-directory.ts'
import { processMark } from '../../../src/runtime/process-mark.ts'

const base = mkdtempSync(join(tmpdir(), 'temporary-'))
afterAll(() => rmSync(base, { recursive: true, force: true }))

function directoryOf(name: string, owner: string): string {
  const directory = join(base, `rke2-action-${name}`)
  mkdirSync(directory)
  for (const file of ['pr-42.kubeconfig', 'ha-report.json']) writeFileSync(join(directory, file), '')
  writeFileSync(join(directory, 'owner'), owner)
  return directory
}

test('the kubeconfig of a killed run is deleted by the next one; reports stay, and so do the files of a run that works', () => {
  const [boot, namespace] = processMark().split('/')
  const killed = directoryOf('killed', [boot, namespace, process.pid, 'another start'].join('/'))
  const working = directoryOf('working', processMark())
  const elsewhere = directoryOf('elsewhere', 'another boot/another namespace/1/1')
  const own = makeTemporaryDirectory(base)
  expect(readdirSync(killed)).toEqual(['ha-report.json'])
  expect([working, elsewhere].map((directory) => readdirSync(directory).length)).toEqual([3, 3])
  writeFileSync(join(own, 'pr-42.local.kubeconfig'), '')
  deletePrivateFiles(own)
  expect(existsSync(own)).toBe(false)
})
