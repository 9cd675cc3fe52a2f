import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from '@jest/globals'
import { textOrFile } from '../../src/runtime/read-text-file.ts'

const directory = mkdtempSync(join(tmpdir(), 'rke2-action-text-'))
afterAll(() => rmSync(directory, { recursive: true, force: true }))

test.each(['servers: 3', 'servers:\n  3', '{"servers":3}', ' [a]', 'cilium-values:'])(
  '%j is text',
  (text) => {
    expect(textOrFile(text)).toEqual({ text })
  },
)

test('anything else is the path of a file', () => {
  const file = join(directory, 'cluster.yaml')
  writeFileSync(file, '\ufeffservers: 3\r')
  expect(textOrFile(file)).toEqual({ text: 'servers: 3\n' })
})

test.each([
  ['a missing file', () => 'rke2.yaml', /^there is no file rke2.yaml\. The path is relative to/],
  ['a directory', () => directory, /is a directory, not a file$/],
  ['another encoding', () => write('old.yaml', Buffer.from('a: é', 'latin1')), /old.yaml is not UTF-8 text/],
  [
    'a disk image',
    () => write('disk.img', Buffer.alloc(1024 * 1024 + 1, 'a')),
    /disk.img is larger than 1 MiB/,
  ],
  // Without an end.
  ['a device', () => '/dev/zero', /larger than 1 MiB/],
])('%s is rejected', (_, path, fault) => {
  expect(textOrFile(path())).toEqual({ fault: expect.stringMatching(fault) })
})

test('in a GitHub job, a missing file may need a checkout', () => {
  const before = process.env['GITHUB_ACTIONS']
  process.env['GITHUB_ACTIONS'] = 'true'
  try {
    expect(textOrFile('rke2.yaml')).toEqual({
      fault: expect.stringContaining('actions/checkout must have run'),
    })
  } finally {
    if (before === undefined) delete process.env['GITHUB_ACTIONS']
    else process.env['GITHUB_ACTIONS'] = before
  }
})

function write(name: string, bytes: Buffer): string {
  writeFileSync(join(directory, name), bytes)
  return join(directory, name)
}
