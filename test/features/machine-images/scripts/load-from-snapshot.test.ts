import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from '@jest/globals'
import boot from '../../../../src/platform/nodes/scripts/rke2/boot.sh'

const home = mkdtempSync(join(tmpdir(), 'snapshot-'))
afterAll(() => rmSync(home, { recursive: true, force: true }))

test('on a machine from a baked image, many readers load every byte of archives and imported programs', () => {
  for (const directory of ['agent/images', 'agent/containerd', 'bin'])
    mkdirSync(join(home, directory), { recursive: true })
  const size = 20 * 2 ** 20
  writeFileSync(join(home, 'agent/images/1-core.tar.zst'), Buffer.alloc(size, 'a'))
  writeFileSync(join(home, 'agent/containerd/kubelet with space'), Buffer.alloc(size + 1, 'b'))
  const dd = `#!/bin/bash\ncommand -p dd "\${@/of=*/of=$(mktemp "$RKE2_DATA/read.XXXXXX")}"\n`
  writeFileSync(join(home, 'bin/dd'), dd, { mode: 0o755 })
  const program = /^load_from_snapshot\(\)[\s\S]*?^\}/m
    .exec(boot)?.[0]
    .replace('/usr/local/bin/rke2', join(home, 'bin/dd'))
  const { stderr } = spawnSync('bash', ['-uo', 'pipefail', '-c', `${program}\nload_from_snapshot`], {
    encoding: 'utf8',
    // With a socket for its input, bash may take itself for a remote shell and read /etc/bash.bashrc.
    stdio: ['ignore', 'pipe', 'pipe'],
    env: { ...process.env, RKE2_DATA: home, PATH: `${join(home, 'bin')}:${process.env['PATH']}` },
  })
  expect(stderr).toBe('')
  const parts = readdirSync(home).filter((name) => name.startsWith('read.'))
  const read = parts.map((name) => readFileSync(join(home, name), 'latin1')).join('')
  expect(parts).toHaveLength(6)
  expect([read.replace(/[^a]+/g, '').length, read.replace(/[^b]+/g, '').length]).toEqual([size, size + 1])
})
