import { mkdirSync } from 'node:fs'
import { expect, test } from '@jest/globals'
import { adoptRestored, compareRestored } from '../../../../src/features/backups/restore-scripts.ts'
import { createServingMachine } from '../../../platform/nodes/scripts/serving-machine.ts'

const field = (number: number, ...parts: (Buffer | string)[]) => {
  const content = Buffer.concat(parts.map((part) => Buffer.from(part)))
  const length = content.length < 128 ? [content.length] : [(content.length & 127) | 128, content.length >> 7]
  return Buffer.concat([Buffer.from([(number << 3) | 2, ...length]), content])
}
const TIME = Buffer.from([8, 0x80, 0x80, 1])
const GENERATION = Buffer.from([7 << 3, 0x81, 1])

/** A built-in object as the API server stores it. The field 9 of its metadata is the deletionTimestamp. */
const stored = (...more: Buffer[]) =>
  Buffer.concat([
    Buffer.from('k8s\0'),
    field(1, field(1, 'v1')),
    field(2, field(1, field(1, 'x'.repeat(200)), GENERATION, field(8, TIME), ...more), field(9, 'data')),
  ])

const BEING_DELETED = {
  'namespaces/test': stored(field(9, TIME)),
  'configmaps/test/kube-root-ca.crt': stored(),
  'secrets/test/key': Buffer.from('k8s:enc:aescbc:v1:…'),
  'services/specs/test/web': stored(),
  'example.com/widgets/test/a': Buffer.from('{"metadata":{}}'),
  'persistentvolumeclaims/shop/old': stored(field(9, TIME)),
  'example.com/widgets/shop/old': Buffer.from('{"metadata":{"deletionTimestamp":"2026-01-01T00:00:00Z"}}'),
}
const LASTING = {
  'namespaces/shop': stored(),
  'configmaps/shop/test': stored(),
  'example.com/widgets/shop/a': Buffer.from('{"metadata":{},"spec":{"deletionTimestamp":"1"}}'),
}

/** A server that has restored all of these objects. @returns a comparison after its etcd got other objects */
function restoredServer() {
  const { run, writeState, disk } = createServingMachine([2382], {
    serve: 'echo 200 "$(cat "$FAKE/objects")"',
    kubectl: '',
  })
  const store = (objects: Record<string, Buffer>) => {
    const kvs = Object.entries(objects).map(([key, value]) => ({
      key: btoa(`/registry/${key}`),
      value: value.toString('base64'),
    }))
    writeState('objects', JSON.stringify({ header: { revision: '9' }, kvs }))
  }
  mkdirSync(disk('/var/lib/rke2-action/restore'), { recursive: true })
  store({ ...BEING_DELETED, ...LASTING })
  const snapshot = { place: 'a.db', takenAt: 0, content: { revision: 9, kinds: {} } }
  expect(run(adoptRestored('s1', snapshot, 0))).toMatchObject({ code: 0 })
  return (objects: Record<string, Buffer>) => {
    store(objects)
    return run(compareRestored(1000)).answer
  }
}

test('what was being deleted at the backup is not missing, and the rest is', () => {
  expect(restoredServer()({})).toMatchObject({
    missing: ['configmaps/shop/test', 'example.com/widgets/shop/a', 'namespaces/shop'],
    replaced: 7,
  })
})

test('what is deleted after the first comparison is not missing', () => {
  const compareWith = restoredServer()
  expect(compareWith({ ...BEING_DELETED, ...LASTING })).toMatchObject({ missingCount: 0 })
  expect(compareWith({})).toMatchObject({ missingCount: 0 })
})
