import { execFileSync } from 'node:child_process'
import { chmodSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from '@jest/globals'

test('runc gets the container’s configuration without the capability, otherwise unchanged', () => {
  const bundle = mkdtempSync(join(tmpdir(), 'bundle-'))
  const config = join(bundle, 'config.json')
  const capabilities = {
    bounding: ['CAP_SYS_RESOURCE', 'CAP_NET_ADMIN'],
    effective: ['CAP_NET_ADMIN', 'CAP_SYS_RESOURCE'],
    permitted: ['CAP_SYS_RESOURCE'],
  }
  writeFileSync(config, JSON.stringify({ process: { capabilities } }))
  writeFileSync(join(bundle, 'runc'), '#!/bin/sh\necho "$@"\n')
  chmodSync(join(bundle, 'runc'), 0o755)
  try {
    const args = ['--root', '/run/runc', 'create', '--bundle', bundle, 'one']
    const env = { PATH: `${bundle}:${process.env['PATH']}` }
    const script = 'local-cloud/src/machines/scripts/runc.sh'
    expect(execFileSync('sh', [script, ...args], { env, encoding: 'utf8' }).trim()).toBe(args.join(' '))
    expect(JSON.parse(readFileSync(config, 'utf8')).process.capabilities).toEqual({
      bounding: ['CAP_NET_ADMIN'],
      effective: ['CAP_NET_ADMIN'],
      permitted: [],
    })
  } finally {
    rmSync(bundle, { recursive: true })
  }
})
