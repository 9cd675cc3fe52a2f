import { execFileSync } from 'node:child_process'
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from '@jest/globals'

const home = mkdtempSync(join(tmpdir(), 'real-cluster-'))
afterAll(() => rmSync(home, { recursive: true }))

const CURL = `#!/bin/bash
case \${*: -1} in
  */channels/stable) printf https://github.com/rancher/rke2/releases/tag/v1.36.6+rke2r1;;
  */channels/v1.35) printf https://github.com/rancher/rke2/releases/tag/v1.35.10%%2Brke2r1;;
  */download/v1.3[56].*%2Brke2r1/*) install -D /dev/null "\${*: -2:1}";;
  *) exit 22;;
esac`

test('a channel is downloaded with the minor before it', () => {
  writeFileSync(join(home, 'curl'), CURL, { mode: 0o755 })
  const output = execFileSync(
    'bash',
    ['test/real-cluster/download-releases.sh', 'stable', join(home, 'releases')],
    {
      env: { PATH: `${home}:/usr/bin:/bin` },
    },
  )
  expect(String(output)).toBe('from=v1.35.10+rke2r1\nto=v1.36.6+rke2r1\n')
  expect(readdirSync(join(home, 'releases/v1.35.10+rke2r1'))).toHaveLength(4)
})
