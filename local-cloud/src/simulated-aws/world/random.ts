import { createHash } from 'node:crypto'

/** A seeded random number generator: the same key gives the same numbers from 0 to 1 in every run. */
export function randomOf(key: string): () => number {
  let drawn = 0
  return () => createHash('sha256').update(`${key} ${drawn++}`).digest().readUInt32BE() / 2 ** 32
}
