import { expect, test } from '@jest/globals'
import { saveSnapshotScript } from '../../../../src/features/backups/backup-scripts.ts'
import { createMachine } from '../../../platform/nodes/scripts/machine.ts'

function save(output: string) {
  const rke2 = `echo "$2" >>"$FAKE/calls"; echo '${output}' >&2`
  const machine = createMachine({ rke2, journalctl: 'echo no space left on device' })
  return { ...machine.run(saveSnapshotScript('drill')), calls: machine.calls() }
}

test('a snapshot replaces the earlier one', () => {
  expect(save('level=info msg="Snapshot drill-s1-1 saved."')).toMatchObject({
    code: 0,
    calls: 'save\nprune\n',
  })
})

test('if RKE2 exits with 0 and names no snapshot, the script fails with the cause', () => {
  expect(save('')).toMatchObject({
    code: 1,
    stdout: expect.stringContaining('no space left'),
    calls: 'save\n',
  })
})
