import { createHash } from 'node:crypto'
import { mkdirSync, readdirSync, utimesSync, writeFileSync } from 'node:fs'
import { dirname } from 'node:path'
import { expect, test } from '@jest/globals'
import { moveAppliedManifests } from '../../../../src/platform/nodes/system-scripts.ts'
import { createMachine } from './machine.ts'

const SERVER = '/var/lib/rancher/rke2/server'
const [BEFORE, FIRST_START, AFTER] = [1000, 2000, 3000]
const addon = (name: string, text = name) =>
  `${name.split('.')[0]}=${createHash('sha256').update(text).digest('hex')}\n`

/** A server with manifests that were written at these times. Each has its name as its text. */
function server(
  files: Record<string, number>,
  addons: string | false = Object.keys(files)
    .map((one) => addon(one))
    .join(''),
) {
  const machine = createMachine({ kubectl: 'cat "$FAKE/addons"' })
  const write = (path: string, text: string, time: number) => {
    mkdirSync(dirname(machine.disk(path)), { recursive: true })
    writeFileSync(machine.disk(path), text)
    utimesSync(machine.disk(path), time, time)
  }
  write('/etc/rancher/node/password', '', FIRST_START)
  write('/var/lib/rancher/rke2/data/v1/charts/rke2-cilium.yaml', '', BEFORE)
  for (const [name, time] of Object.entries(files)) write(`${SERVER}/manifests/${name}`, name, time)
  if (addons !== false) machine.writeState('addons', addons)
  return { ...machine, left: () => readdirSync(machine.disk(`${SERVER}/manifests`)) }
}

test('the files of the creation are moved, also by a run that does not know their names', () => {
  const { run, left, read } = server({
    'shop.v1.yml': BEFORE,
    'rke2-action-storage.yaml': AFTER,
    'rke2-cilium.yaml': BEFORE,
    'by-hand.yaml': AFTER,
  })
  expect(run(moveAppliedManifests([])).answer).toEqual({ retired: 2 })
  expect(left()).toEqual(['by-hand.yaml', 'rke2-cilium.yaml'])
  expect(read(`${SERVER}/applied-manifests/shop.v1.yml`)).toBe('shop.v1.yml')
  expect(run(moveAppliedManifests([])).answer).toEqual({ retired: 0 })
})

test('a given file is moved although it was written after the first start, as in a restore', () => {
  const { run, left } = server({ 'shop.yaml': AFTER })
  run(moveAppliedManifests(['a.yaml', 'shop.yaml']))
  expect(left()).toEqual([])
})

test('a file stays until RKE2 has applied this very text', () => {
  const files = { 'a.yaml': BEFORE, 'b.yaml': BEFORE, 'c.yaml': BEFORE, 'rke2-cilium-config.yaml': BEFORE }
  const { run } = server(files, `a=\n${addon('b.yaml', 'former')}rke2-cilium-config=\n`)
  expect(run(moveAppliedManifests([])).answer).toEqual({ retired: 0 })
})

test('stale values of Cilium are moved when another server has applied newer ones', () => {
  const { run, left } = server({ 'rke2-cilium-config.yaml': AFTER }, addon('rke2-cilium-config', 'newer'))
  run(moveAppliedManifests([]))
  expect(left()).toEqual([])
})

test('without the API nothing is moved', () => {
  const { run, left } = server({ 'shop.yaml': BEFORE }, false)
  expect([run(moveAppliedManifests([])).code, left()]).toEqual([1, ['shop.yaml']])
})

test('a server without files to move needs no API', () => {
  expect(server({}, false).run(moveAppliedManifests([])).answer).toEqual({ retired: 0 })
})
