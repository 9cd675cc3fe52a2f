import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, expect, test } from '@jest/globals'
import { licenseNotices } from '../../bin/build/license-notices.mjs'

const root = mkdtempSync(join(tmpdir(), 'rke2-action-licenses-'))
afterAll(() => rmSync(root, { recursive: true, force: true }))

const write = (path: string, text: string) => {
  mkdirSync(dirname(join(root, path)), { recursive: true })
  writeFileSync(join(root, path), text)
}
const addPackage = (name: string, manifest: object, license?: string) => {
  write(`node_modules/${name}/package.json`, JSON.stringify({ name, version: '1.0.0', ...manifest }))
  if (license) write(`node_modules/${name}/LICENSE`, license)
}

addPackage('@scope/one', { license: 'MIT' }, 'Copyright One\n')
addPackage('two', { license: 'MIT' }, 'Copyright One')
addPackage('bare', { license: 'ISC', author: 'Somebody' })
write('src/models/LICENSE.txt', 'Apache License\n\nterms')
write('src/models/NOTICE', 'Botocore')

test('lists each package, and each license text once', () => {
  const modules = [
    'node_modules/two/lib/deep/index.js',
    'node_modules/two/lib/index.js',
    'node_modules/@scope/one/index.js',
    'node_modules/bare/index.js',
    'src/models/ec2.json',
    'src/main.ts',
  ]
  const [list, ...texts] = licenseNotices(modules.map((path) => join(root, path))).split(/\n\n-+\n/)
  expect(list?.split('\n').slice(2)).toEqual([
    expect.stringMatching(/^ {2}\/.*src\/models \(Apache License\)$/),
    '  @scope/one@1.0.0 (MIT)',
    '  bare@1.0.0 (ISC)',
    '  two@1.0.0 (MIT)',
  ])
  expect(texts).toEqual([
    expect.stringMatching(/Apache License\n\nterms\n\nBotocore$/),
    '@scope/one@1.0.0\ntwo@1.0.0\n\nCopyright One',
    'bare@1.0.0\n\nISC, by Somebody\n',
  ])
})

test('dist has the licenses of all bundled packages', () => {
  const notices = readFileSync('dist/licenses.txt', 'utf8')
  for (const name of ['@actions/core', '@aws-sdk/client-ec2', 'zod', 'ws'])
    expect(notices).toMatch(new RegExp(`^  ${name}@[\\d.]+ \\(`, 'm'))
})
