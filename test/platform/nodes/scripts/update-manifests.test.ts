import { mkdirSync, readdirSync, statSync, utimesSync, writeFileSync } from 'node:fs'
import { dirname } from 'node:path'
import { expect, test } from '@jest/globals'
import { updateManifest, withdrawManifests } from '../../../../src/platform/nodes/manifest-scripts.ts'
import { checksumOf } from '../../../../src/settings/values/manifests.ts'
import { createMachine } from './machine.ts'

const MANIFESTS = '/var/lib/rancher/rke2/server/manifests'
const [BEFORE, FIRST_START, AFTER] = [1_000_000_000, 1_100_000_000, 1_200_000_000]

// Only the Addon `applied` has a checksum.
const KUBECTL = `echo "$*" >>"$FAKE/calls"
case $* in
  *' get '*' applied '*) echo abc ;;
  *' apply '*) tee -a "$FAKE/calls" | { ! grep -q invalid; } ;;
esac`

/** A server with manifests that were written at these times. Each has its name as its text. */
function server(files: Record<string, number> = {}) {
  const machine = createMachine({ kubectl: KUBECTL })
  const write = (path: string, text: string, time: number) => {
    mkdirSync(dirname(machine.disk(path)), { recursive: true })
    writeFileSync(machine.disk(path), text)
    utimesSync(machine.disk(path), time, time)
  }
  write('/etc/rancher/node/password', '', FIRST_START)
  write('/var/lib/rancher/rke2/data/v1/charts/rke2-cilium.yaml', '', BEFORE)
  for (const [name, time] of Object.entries({ 'rke2-cilium.yaml': BEFORE, ...files }))
    write(`${MANIFESTS}/${name}`, name, time)
  return { ...machine, left: () => readdirSync(machine.disk(MANIFESTS)) }
}

test('only the user’s outdated files are withdrawn, and only an Addon that was never applied is deleted', () => {
  const { run, left, calls } = server({
    ...{ 'applied.yaml': BEFORE, 'broken.yaml': BEFORE, 'waiting.yaml': BEFORE },
    ...{ 'by-hand.yaml': AFTER, 'rke2-action-storage.yaml': BEFORE },
  })
  const kept = { 'waiting.yaml': checksumOf('waiting.yaml'), 'broken.yaml': checksumOf('corrected') }
  expect(run(withdrawManifests(kept)).code).toBe(0)
  expect(left()).toEqual(['by-hand.yaml', 'rke2-action-storage.yaml', 'rke2-cilium.yaml', 'waiting.yaml'])
  expect(calls().match(/(?<= delete .*\.io )\w+/g)).toEqual(['broken'])
})

test('a file that was never applied goes to RKE2, and counts as one of the first start', () => {
  const { run, read, disk, calls } = server()
  expect(run(updateManifest('web.yaml', 'corrected', false)).code).toBe(0)
  expect(read(`${MANIFESTS}/web.yaml`)).toBe('corrected')
  expect(statSync(disk(`${MANIFESTS}/web.yaml`)).mtimeMs).toBeLessThan(FIRST_START * 1000)
  expect(calls()).toContain('checksum: ""')
})

test('a change of an applied file bypasses RKE2, and is recorded only if the API accepts it', () => {
  const { run, left, calls } = server()
  expect(run(updateManifest('web.yaml', 'invalid', true)).code).toBe(1)
  expect(calls()).not.toContain('Addon')
  expect(run(updateManifest('web.yaml', 'changed', true)).code).toBe(0)
  expect(calls()).toContain(`checksum: "${checksumOf('changed')}"`)
  expect(left()).toEqual(['rke2-cilium.yaml'])
})
