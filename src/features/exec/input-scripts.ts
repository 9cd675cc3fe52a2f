import { gzipSync } from 'node:zlib'
import * as z from 'zod'
import { defineScript } from '../../platform/nodes/define-script.ts'
import body from './scripts/exec-input.sh'

// A part of this size fits into a command.
const PART_BYTES = 30_000

const step = (name: string, id: string, settings: Record<string, string>) =>
  defineScript({
    name,
    body: `${body}\n${name.replaceAll('-', '_')}`,
    answer: z.object({}),
    settings: { COMMAND_ID: id, ...settings },
  })

export const writeInputPart = (id: string, at: number, part: Buffer) =>
  step('write-input-part', id, { PART: String(at), DATA: part.toString('base64') })

/** The command gets its input only if all parts are there. */
export const joinInput = (id: string, parts: number) => step('join-input', id, { PARTS: String(parts) })

/** Compresses the input of a command, and cuts it into parts. */
export function splitInput(bytes: Buffer): Buffer[] {
  const all = gzipSync(bytes)
  return Array.from({ length: Math.ceil(all.length / PART_BYTES) }, (_, at) =>
    all.subarray(at * PART_BYTES, (at + 1) * PART_BYTES),
  )
}
