import { expect, test } from '@jest/globals'
import { isPrivateHost } from '../../../src/decisions/values/private-host.ts'

test('hosts of a private network are known by their names and addresses', () => {
  const hosts = [
    'mirror.local-cloud.internal',
    'rke2.corp',
    '10.1.2.3',
    '100.100.1.1',
    'rke2.example.com',
    'internal.example.com',
    '203.0.113.7',
    '127.0.0.1',
  ]
  expect(hosts.filter(isPrivateHost)).toEqual(hosts.slice(0, 4))
})
