import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect } from '@jest/globals'
import type { KubernetesBinaries } from '../../../local-cloud/src/host/tools/kubernetes/binaries.ts'
import { story } from '../../story.ts'
import { startCloud, startUpstreamCloud } from '../cloud.ts'
import type { Column, Row, Seen } from './row.ts'
import { ROWS } from './rows.ts'
import { type ControlPlane, judged, readTable, withColumn, writeTable } from './table.ts'

const FILE = new URL('expected.tsv', import.meta.url)

/** Declares a test that runs each row with one control plane, and compares the results with the table. */
export function columnTests(controlPlane: ControlPlane, kubernetes?: KubernetesBinaries): void {
  const column = { controlPlane } as Column
  const seen = new Map<Row, Seen>()
  beforeAll(async () => {
    column.cloud = await (kubernetes ? startUpstreamCloud(kubernetes) : startCloud(controlPlane))
  })
  afterAll(() => column.cloud?.stop())

  const step = story('one cluster meets every phase, check, drill and fault')
  for (const row of ROWS) step(`${row.kind}: ${row.name}`, async () => seen.set(row, await row.run(column)))

  step('the table is what was seen', () => {
    const written = readTable(readFileSync(FILE, 'utf8'))
    const lines = withColumn(written, controlPlane, ROWS, seen)
    if (JSON.stringify(judged(lines)) === JSON.stringify(judged(written.values()))) return
    const fresh = join(mkdtempSync(join(tmpdir(), 'rke2-action-columns-')), 'expected.tsv')
    writeFileSync(fresh, writeTable(lines))
    console.error(`If the new results are right: cp ${fresh} test/e2e/columns/expected.tsv`)
    expect(judged(lines)).toEqual(judged(written.values()))
  })
}
