import { readFileSync } from 'node:fs'
import { expect } from '@jest/globals'
import { loadChecks } from '../../../../src/actions/verify-ha/checks/all-checks.ts'
import { reportSchema } from '../../../../src/actions/verify-ha/report/report.ts'
import type { Row } from '../row.ts'
import { seenIn } from '../row.ts'
import { killed, NAMED, WHOLE } from './phases.ts'

const ALL_CHECKS = await loadChecks()

/** The others are tried on a cluster by hand: each would cost a minute here. */
const DRILLS = ['lose-one-server', 'lose-balancer', 'lose-link']
const ONLY_LIGHT = 'lose-agent'
const drilled = (drills: readonly string[]) => ({ ...NAMED, drills: drills.join(',') })

/** One verification of everything; a row for each of its findings. */
export const VERIFYING: readonly Row[] = [
  killed(
    'verify-ha',
    drilled(DRILLS),
    /is being stopped; watching the writes/,
    'verify-ha, with a server without power,',
  ),
  {
    kind: 'phase',
    name: 'provision-nodes, which starts that server',
    run: async ({ cloud }) =>
      seenIn(await cloud.act('provision-nodes', WHOLE), 'pass', /was stopped: starting it/),
  },
  {
    kind: 'phase',
    name: 'verify-ha',
    async run(column) {
      const drills = column.controlPlane === 'light' ? [...DRILLS, ONLY_LIGHT] : DRILLS
      const run = await column.cloud.act('verify-ha', drilled(drills))
      column.report = reportSchema.parse(JSON.parse(readFileSync(run.outputs['report-path'] ?? '', 'utf8')))
      expect(run.outputs['verdict']).toBe('pass')
      expect(run.summary).toContain('conformance')
      return seenIn(run, 'pass', /is highly available/)
    },
  },
  ...ALL_CHECKS.map(({ name, onRequest }) => (onRequest ? leftOut(name) : finding('check', name))),
  ...DRILLS.map((name) => finding('drill', name)),
  {
    kind: 'drill',
    name: ONLY_LIGHT,
    differs: 'it takes too long with upstream’s controllers, whose time is that of a real cluster',
    run: (column) =>
      column.controlPlane === 'light'
        ? finding('drill', ONLY_LIGHT).run(column)
        : Promise.resolve({ verdict: 'skip', cause: 'left out', evidence: '' }),
  },
]

/** Its images run in a real cluster only. */
function leftOut(name: string): Row {
  return {
    kind: 'check',
    name,
    run: ({ report }) => {
      expect(report?.findings.map((one) => one.name)).not.toContain(name)
      return Promise.resolve({ verdict: 'skip', cause: 'only on request', evidence: '' })
    },
  }
}

function finding(kind: 'check' | 'drill', name: string): Row {
  return {
    kind,
    name,
    run({ report }) {
      const found = report?.findings.find((one) => one.name === name)
      if (!found) throw new Error(`the report tells nothing of ${name}`)
      // What a cluster on EC2 doesn't have is skipped, with the reason.
      expect(found.status).not.toBe('fail')
      return Promise.resolve({ verdict: found.status, cause: found.claim, evidence: found.detail })
    },
  }
}
