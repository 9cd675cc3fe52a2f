import { rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from '@jest/globals'
import { criticalPath, modelOf } from '../../bench/time-model.ts'
import { SAMPLE } from '../actions/verify-ha/report/sample.ts'

const file = join(tmpdir(), `time-model-${process.pid}.json`)
afterAll(() => rmSync(file, { force: true }))

test('the critical path of a report has the seconds that its nodes took', () => {
  const node = { launched: 12, booted: 40, answered: 52 }
  const nodes = [
    { ...node, name: 'demo-server-1', downloaded: 100, started: 104, imported: 130, api: 144, ready: 160 },
    { ...node, name: 'demo-agent-1', downloaded: 98, started: 103, imported: 131, ready: 181 },
  ]
  const startup = { startedAt: SAMPLE.startedAt, seconds: 183, nodes }
  writeFileSync(file, JSON.stringify({ ...SAMPLE, startup }))
  const path = criticalPath(modelOf(file).demo ?? [])
  expect(path.map(({ seconds }) => seconds)).toEqual([12, 28, 60, 4, 40, 37, 2])
  writeFileSync(file, JSON.stringify({ ...SAMPLE, startup: undefined }))
  expect(() => modelOf(file)).toThrow('only the run that creates a cluster measures it')
})
