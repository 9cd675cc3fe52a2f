import { expect, test } from '@jest/globals'
import { backupFaults } from '../../../src/features/backups/backup-faults.ts'

test('an isolated restore takes no backups', () => {
  const settings = { 'restore-from': 's3://acme/shop', 'backup-to': 's3://acme' }
  expect(backupFaults(settings)).toMatchObject([{ input: 'backup-to' }])
  expect(backupFaults({ ...settings, isolate: false })).toEqual([])
})
