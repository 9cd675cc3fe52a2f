import { expect, test } from '@jest/globals'
import {
  bootstrapKey,
  encryptBootstrap,
} from '../../../local-cloud/src/simulated-rke2/pki/stored-bootstrap.ts'
import { restoreFaults } from '../../../src/features/backups/restore-faults.ts'

const secrets = { count: 2, hash: 'a' }
const pods = { count: 5, hash: 'b' }
const bootstrap = { [bootstrapKey('token')]: encryptBootstrap('token', {}) }

test.each([
  ['the same objects', {}, []],
  ['another checksum', { sha256: 'other' }, ['it does not match the .json record']],
  ['a kind that the snapshot lacks', { kinds: { secrets, pods } }, ['its 0 pods differ from the 5']],
  ['no entry for a kind', { kinds: {} }, ['its 2 secrets differ from the 0']],
  ['other values', { kinds: { secrets: { ...secrets, hash: 'c' } } }, ['its 2 secrets differ from the 2']],
])('a snapshot whose record has %s', (_, change, faults) => {
  const content = { bootstrap, kinds: { secrets }, ranges: {}, cni: 'cilium' }
  const record = { sha256: 'same', kinds: { secrets }, ...change }
  expect(restoreFaults({ content, record, sha256: 'same', takenAt: 0 }, 'token', {}, { now: 0 })).toEqual(
    faults.map((fault) => expect.stringContaining(fault)),
  )
})
