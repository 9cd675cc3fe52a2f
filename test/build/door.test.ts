import { expect, test } from '@jest/globals'
import { directionFaults, doorFaults, scriptFaults } from '../../bin/lint-imports.mjs'

test.each([
  "import { terminateInstances } from '../platform/aws/instances.ts'",
  "import {\n  findSaves,\n  deleteSave as forget,\n} from '../platform/aws/saves.ts'",
  "import { DeleteVolumeCommand } from '@aws-sdk/client-ec2'",
  "import * as scripts from '../platform/nodes/drain-scripts.ts'",
  "const { moveExpiry } = await import('../platform/nodes/move-expiry.ts')",
  "import body from './scripts/remove-member.py'",
  "import { restoreSnapshot } from '../platform/nodes/restore-scripts.ts'",
  "import { forgetMachine } from '../features/machine-images/platform/bake-scripts.ts'",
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

test.each([
  ['phases/tidy.ts', "import type { Plan } from '../operations/frame/operation.ts'"],
  ['decisions/tidy.ts', "import { findSaves } from '../features/saves/platform/saves.ts'"],
  ['features/saves/decisions/tidy.ts', "const { findSaves } = await import('../platform/saves.ts')"],
  ['features/saves/phases/tidy.ts', "import { runSave } from '../save.ts'"],
  ['features/saves/save.ts', "import { save } from './definition.ts'"],
  ['decisions/tidy.ts', "import '../migrations/early-timers.ts'"],
  ['migrations/more/tidy.ts', ''],
  ['helpers/tidy.ts', ''],
])('%s is out of place with %j', (file, text) => {
  expect(directionFaults(file, text)).toHaveLength(1)
})

test('a shared phase and a phase of a feature are in the same layer', () => {
  expect(directionFaults('phases/tidy.ts', "import { a } from '../features/saves/phases/a.ts'")).toEqual([])
  expect(directionFaults('features/saves/phases/a.ts', "import { a } from '../../../phases/a.ts'")).toEqual(
    [],
  )
})
