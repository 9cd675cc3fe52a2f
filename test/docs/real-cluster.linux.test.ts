import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from '@jest/globals'

const home = mkdtempSync(join(tmpdir(), 'real-cluster-'))
afterAll(() => rmSync(home, { recursive: true }))

const CURL = `#!/bin/bash
case \${*: -1} in
  */channels/stable) printf https://github.com/rancher/rke2/releases/tag/v1.36.6+rke2r1;;
  */channels/v1.35) printf https://github.com/rancher/rke2/releases/tag/v1.35.10%%2Brke2r1;;
  *) exit 22;;
esac`

test('a channel is resolved with the minor before it', () => {
  writeFileSync(join(home, 'curl'), CURL, { mode: 0o755 })
  const env = { PATH: `${home}:/usr/bin:/bin` }
  const output = execFileSync('bash', ['test/real-cluster/resolve-releases.sh', 'stable'], { env })
  expect(String(output)).toBe('from=v1.35.10+rke2r1\nto=v1.36.6+rke2r1\n')
})
