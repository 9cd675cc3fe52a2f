import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from '@jest/globals'
import { checkPasswords, writePasswords } from '../../src/simulated-rke2/pki/passwords.ts'

test('a restored server without the agent token of its snapshot fails at the next start', async () => {
  const server = mkdtempSync(join(tmpdir(), 'passwords-'))
  try {
    mkdirSync(join(server, 'cred'))
    writeFileSync(join(server, 'cred/passwd'), 'b,node,node,rke2:agent\na,server,server,rke2:server\n')
    await writePasswords(server, { server: 'a', agent: 'b' })
    expect(() => checkPasswords(server)).not.toThrow()
    await writePasswords(server, { server: 'a', agent: 'a' })
    expect(() => checkPasswords(server)).toThrow('cred/passwd newer than datastore')
  } finally {
    rmSync(server, { recursive: true })
  }
})
