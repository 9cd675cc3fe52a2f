import { expect, test } from '@jest/globals'
import { doorFaults, scriptFaults } from '../../bin/lint-imports.mjs'

test.each([
  "import { terminateInstances } from '../aws/instances.ts'",
  "import {\n  findSaves,\n  deleteSave as forget,\n} from '../aws/saves.ts'",
  "import { DeleteVolumeCommand } from '@aws-sdk/client-ec2'",
  "import * as scripts from '../nodes/drain-scripts.ts'",
  "const { moveExpiry } = await import('../nodes/scripts.ts')",
  "import body from './scripts/remove-member.py'",
  "import { restoreSnapshot } from '../nodes/restore-scripts.ts'",
  "import { forgetMachine } from '../nodes/scripts.ts'",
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
  expect(doorFaults('phases/tidy.ts', "import { findInstances } from '../aws/instances.ts'")).toEqual([])
})
