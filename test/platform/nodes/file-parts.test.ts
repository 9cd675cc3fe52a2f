import { expect, test } from '@jest/globals'
import { readFileParts } from '../../../src/platform/nodes/file-parts.ts'
import type { NodeAddress, Outcome } from '../../../src/platform/nodes/node-runner.ts'

const nodeOf = (name: string): NodeAddress => ({ instanceId: `i-${name}`, name })

/** Nodes whose files have one letter per part. `lost` is the part at which a node stops answering. */
const nodesWith =
  (files: Readonly<Record<string, string>>, lost: Readonly<Record<string, number>> = {}) =>
  async (part: number, nodes: readonly NodeAddress[]) =>
    nodes.map((node): Outcome<{ parts: number; part: string; end: true }> => {
      const text = files[node.name] ?? ''
      if (part >= (lost[node.name] ?? text.length))
        return { node, ok: false, exitCode: -1, reason: 'gone', output: '' }
      const answer = { parts: text.length, part: btoa(text.charAt(part)), end: true as const }
      return { node, ok: true, answer }
    })

const FILES = { a: 'x', b: 'abcdefghijk', c: 'lmnopq' }
const read = async (...rest: [ReturnType<typeof nodesWith>, (() => boolean)?]) =>
  (await readFileParts(rest[0], Object.keys(FILES).map(nodeOf), rest[1])).map(
    ({ node, packed, fault }) => `${node.name} ${packed} ${fault}`,
  )

test('files of different sizes are whole', async () => {
  expect(await read(nodesWith(FILES))).toEqual([
    'a x undefined',
    'b abcdefghijk undefined',
    'c lmnopq undefined',
  ])
})

test('a node that stops answering keeps what it sent, and does not stop the others', async () => {
  expect(await read(nodesWith(FILES, { a: 0, b: 7 }))).toEqual([
    'a  gone',
    'b abcdefg gone',
    'c lmnopq undefined',
  ])
})

test('at the deadline the first parts remain', async () => {
  let rounds = 0
  expect(await read(nodesWith(FILES), () => ++rounds > 1)).toEqual([
    'a x undefined',
    'b abcde only 5 of 11 parts were copied in time',
    'c lmnop only 5 of 6 parts were copied in time',
  ])
})
