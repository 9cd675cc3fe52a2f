import { expect, test } from '@jest/globals'
import { reportHtml } from '../../../../src/actions/verify-ha/report/html.ts'
import { reportMarkdown } from '../../../../src/actions/verify-ha/report/markdown.ts'
import type { Startup } from '../../../../src/actions/verify-ha/report/startup.ts'
import { SAMPLE } from './sample.ts'

const startup: Startup = {
  startedAt: '2026-12-22T19:20:04.909Z',
  seconds: 87.3,
  balanced: 130.2,
  nodes: [
    { name: 'demo-server-1', launched: 10, booted: 30, answered: 45, downloaded: 40, api: 70, ready: 100 },
    { name: 'demo-agent-1', launched: 10, booted: 30, ready: 80 },
  ],
}
const report = { ...SAMPLE, startup }

test('the page has a bar for each node, and the seconds as text', () => {
  const page = reportHtml(report)
  expect(page).toContain('kubectl worked after 87 s, and the load balancer within 130 s.')
  const [, row = ''] = /<th>demo-server-1(<td class="bar".*)/.exec(page) ?? []
  // In the order in which they ended: the download before the first command.
  const widths = [...row.matchAll(/width:([\d.]+)%/g)].map(([, width]) => Number(width))
  expect(widths).toEqual([10, 20, 10, 5, 25, 30])
  expect([...row.matchAll(/<td>(\d*)/g)].map(([, text]) => text)).toEqual([
    '10',
    '30',
    '45',
    '40',
    '70',
    '100',
  ])
})

test('the summary has the same as a table; a report without times has neither', () => {
  expect(reportMarkdown(report)).toMatch(/^\| demo-agent-1 \| 10 \| 30 \| {1,2}\| {1,2}\| {1,2}\| 80 \|$/m)
  const older = { ...SAMPLE, startup: undefined }
  expect(reportMarkdown(older)).not.toContain('### Start')
  expect(reportHtml(older)).not.toContain('<h2>Start')
})
