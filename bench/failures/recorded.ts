import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { gunzipSync, gzipSync } from 'node:zlib'
import type { Scene } from '../../src/decisions/workloads/problem.ts'

const FILE = 'test/fixtures/workloads/recorded.json.gz'

/** What a real cluster answered in each case. */
export const readRecorded = (): Record<string, Scene> =>
  existsSync(FILE) ? JSON.parse(gunzipSync(readFileSync(FILE)).toString()) : {}

export const record = (name: string, scene: Scene) =>
  writeFileSync(FILE, gzipSync(JSON.stringify({ ...readRecorded(), [name]: scene })))
