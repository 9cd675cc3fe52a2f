import { expect, test } from '@jest/globals'
import { doorFaults, scriptFaults } from '../../bin/lint-imports.mjs'

test.each([
  "import { terminateInstances } from '../platform/aws/instances.ts'",
  "import {\n  findSaves,\n  deleteSave as forget,\n} from '../features/saves/saves.ts'",
  "import { DeleteVolumeCommand } from '@aws-sdk/client-ec2'",
  "import * as scripts from '../features/drain/drain-scripts.ts'",
  "const { moveExpiry } = await import('../platform/nodes/move-expiry.ts')",
  "import body from './scripts/remove-member.py'",
  "import { restoreSnapshot } from '../features/backups/restore-scripts.ts'",
  "import { forgetMachine } from '../features/machine-images/bake-scripts.ts'",
  "import body from './scripts/uninstall-rke2.sh'",
  'await tagFound(aws, found, { [tagKeys.expiresAt]: timeTag(0) })',
])('only the door may have %j', (text) => {
  expect(doorFaults('phases/tidy.ts', text)).toEqual([expect.stringContaining('can destroy data')])
  expect(doorFaults('context/destroy.ts', text)).toEqual([])
})

test.each([
  'rm -rf /var/lib/kubelet',
  'rm -f -r "$directory"',
  'find /etc/rancher -type f -delete',
  'rke2-uninstall.sh',
  'dpkg --purge nginx',
  'shutil.rmtree(path)',
  'rm -f "$DATABASE"',
])('only a script behind the door may have %j', (text) => {
  expect(scriptFaults('nodes/scripts/tidy.sh', text)).toEqual([expect.stringContaining('deletes on a node')])
  expect(scriptFaults('nodes/scripts/drop-data.sh', text)).toEqual([])
  expect(scriptFaults('nodes/scripts/tidy.sh', `# ${text}\nrm -f "$file.part"`)).toEqual([])
})

test('what only reads is free', () => {
  expect(
    doorFaults('phases/tidy.ts', "import { findInstances } from '../platform/aws/instances.ts'"),
  ).toEqual([])
})
