import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { brotliCompressSync, brotliDecompressSync, constants } from 'node:zlib'
import type { DiagnosisInput } from '../../src/features/diagnosis/problem.ts'

// The cases share most of their text, at distances that gzip can't see.
const FILE = 'test/fixtures/workloads/recorded.json.br'
const QUICK = { params: { [constants.BROTLI_PARAM_QUALITY]: 5 } }

/** What a real cluster answered in each case. */
export const readRecorded = (): Record<string, DiagnosisInput> =>
  existsSync(FILE) ? JSON.parse(brotliDecompressSync(readFileSync(FILE)).toString()) : {}

export const record = (name: string, input: DiagnosisInput) =>
  writeFileSync(FILE, brotliCompressSync(JSON.stringify({ ...readRecorded(), [name]: input }), QUICK))
