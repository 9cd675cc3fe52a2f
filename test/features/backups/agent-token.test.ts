import { expect, test } from '@jest/globals'
import {
  bootstrapKey,
  encryptBootstrap,
} from '../../../local-cloud/src/simulated-rke2/pki/stored-bootstrap.ts'
import { readAgentToken } from '../../../src/features/backups/backup-secrets.ts'
import { restoreFaults } from '../../../src/features/backups/restore-faults.ts'

const bootstrapWith = (passwd: string) => ({
  [bootstrapKey('a')]: encryptBootstrap('a', {
    PasswdFile: { Timestamp: '', Content: Buffer.from(passwd).toString('base64') },
  }),
})
const SERVER = 'a,server,server,rke2:server\n'

test.each([
  [`b,node,node,rke2:agent\n${SERVER}`, 'b'],
  [`${SERVER}b,node,node,rke2:agent\n`, 'b'],
  [`${SERVER}"b,c",node,node,rke2:agent\n`, 'b,c'],
  [`${SERVER}a,node,node,rke2:agent\n`, 'a'],
  ['', 'a'],
])('the agent token in %j is %s', (passwd, token) => {
  expect(readAgentToken(bootstrapWith(passwd), 'a')).toBe(token)
})

test('an agent token that would break config.yaml is refused', () => {
  const content = { bootstrap: bootstrapWith('"b""",node,node,rke2:agent\n'), ranges: {}, cni: 'cilium' }
  expect(restoreFaults({ content, takenAt: 0 } as never, 'a', {}, { now: 0, maxAge: undefined })).toEqual([
    expect.stringContaining('its agent token has a quote'),
  ])
})
