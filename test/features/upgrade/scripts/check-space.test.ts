import { expect, test } from '@jest/globals'
import { checkSpace } from '../../../../src/features/upgrade/upgrade-scripts.ts'
import { commandLine } from '../../../../src/platform/nodes/script.ts'
import { answerIn, createMachine } from '../../../platform/nodes/scripts/machine.ts'

const MIB = 1024 ** 2
const AGENT = '/var/lib/rancher/rke2/agent'
const DOWNLOADS = '/var/lib/rke2-action/artifacts'

/** A disk of 16 MiB with a release of 2 MiB, and 1 MiB of the one before. */
const spaceAfter = (commands: string) =>
  answerIn(
    createMachine().enter([
      'sh',
      '-ec',
      `mount -t tmpfs -o size=16m disk /var/lib
      mkdir -p ${AGENT}/images ${AGENT}/containerd ${DOWNLOADS}/v1 ${DOWNLOADS}/v2 ${DOWNLOADS}/v3
      head -c 1M /dev/zero >${DOWNLOADS}/v1/core
      head -c 2M /dev/zero >${DOWNLOADS}/v2/core
      ln ${DOWNLOADS}/v2/core ${AGENT}/images/1-v2-rke2-images-core.linux-amd64.tar.zst
      ${commands}
      sh -c "$0"`,
      commandLine(checkSpace('v3')),
    ]).stdout,
  )

test('former downloads count as free, because the upgrade deletes them first', () => {
  const disks = [{ path: `${AGENT}/containerd`, free: 14 * MIB, size: 16 * MIB }]
  expect(spaceAfter('')).toEqual({ release: 2 * MIB, disks })
})

test('containerd may have a disk of its own', () => {
  expect(spaceAfter(`mount -t tmpfs -o size=4m data ${AGENT}/containerd`)).toMatchObject({
    disks: [{ free: 4 * MIB }, { path: DOWNLOADS, free: 14 * MIB }],
  })
})

test('a resumed upgrade needs no room for what it has downloaded', () => {
  expect(spaceAfter(`touch ${DOWNLOADS}/v3/complete`)).toMatchObject({ disks: [] })
})
