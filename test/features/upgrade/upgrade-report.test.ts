import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { stripVTControlCharacters } from 'node:util'
import { afterAll, expect, test } from '@jest/globals'
import { reportMarkdown } from '../../../src/actions/verify-ha/report/markdown.ts'
import { reportSchema } from '../../../src/actions/verify-ha/report/report.ts'
import { ONE, running, start } from '../../operations/running.ts'

const home = mkdtempSync(join(tmpdir(), 'upgrade-report-'))
afterAll(() => rmSync(home, { recursive: true }))
const PATH = `--report-path ${home}/report.json`
const read = (name: string) => readFileSync(join(home, name), 'utf8')
const report = () => reportSchema.parse(JSON.parse(read('report.json')))
const change = () => report().findings.find((finding) => finding.change)
const outages = () => change()?.figures.flatMap(({ name }) => (name.includes('outage') ? name : []))

test('an upgrade counts its nodes, names both versions, marks each restart, and says nothing about an application', async () => {
  const { ok } = await running(`${ONE} --rke2-version v1.35`)
  const { text } = await ok(`upgrade shop --rke2-version v1.36 ${PATH}`)
  expect(text.match(/node \d of \d: \S+/g)).toEqual([
    'node 1 of 2: shop-server-1',
    'node 2 of 2: shop-agent-1',
  ])
  expect(text).toMatch(/within the limits; \d+ of \d+ writes? failed \([\d.]+ %\), longest gap \d/)
  expect(text).toContain('and importing its images')
  const { from = '', to = '' } = report().upgrade ?? {}
  expect([from.slice(0, 5), to.slice(0, 5)]).toEqual(['v1.35', 'v1.36'])
  for (const view of [text, read('report.html')]) {
    expect(view).toContain(`shop upgraded from ${from} to ${to}, 2 of 2 nodes`)
    expect(view).toContain('The cluster is healthy (one server: no fault tolerance; not checked: quorum).')
    expect(view).not.toMatch(/(your|the) application/i)
  }
  expect(reportMarkdown(report())).toContain(`\`shop\` upgraded from ${from} to ${to}, 2 of 2 nodes`)
  expect(change()?.events).toEqual(
    ['shop-server-1', 'shop-agent-1'].map((name) => ({
      after: expect.any(Number),
      what: `restart of ${name}`,
      seconds: expect.any(Number),
    })),
  )
  expect(read('report.html')).toMatch(/class="marks"><span title="restart of shop-server-1"/)
  expect(outages()).toEqual(['longest API outage of shop-server-1', 'longest etcd outage of shop-server-1'])
  expect((await ok('upgrade shop --restart')).text).toContain(`shop restarted with ${to}, 2 of 2 nodes`)
})

test('a server that scale adds or removes has no outage', async () => {
  const { ok, names } = await running('--servers 1 --agents 1')
  await ok(`scale shop --servers 3 ${PATH}`)
  expect(outages()).toEqual(['longest API outage of shop-server-1', 'longest etcd outage of shop-server-1'])
  await ok(`scale shop --servers 1 ${PATH}`)
  const server = names().find((name) => name.includes('server'))
  expect(outages()).toEqual([`longest API outage of ${server}`, `longest etcd outage of ${server}`])
  expect(change()?.events?.map(({ what }) => what.split(' of ')[0])).toEqual(['termination', 'termination'])
})

test('after an interrupted upgrade, list names both versions', async () => {
  const { ok, run } = await running(`${ONE} --rke2-version v1.35`)
  expect((await ok('list')).text).toMatch(/running +v1\.35\S+ +\d/)
  const { text } = await run('upgrade shop --rke2-version v1.36', {
    at: /SendCommand upgrade-rke2/,
    signal: 'SIGINT',
  })
  expect(text.match(/Cancelled/g)).toHaveLength(1)
  expect((await ok('list')).text).toMatch(/running +v1\.35\S+ and v1\.36\S+ /)
})

test('the cost so far does not fall when a save restarts the machines', async () => {
  const { ok, wait } = await running('--servers 1 --agents 0 --balancer none --ttl 3d')
  const cost = async () => Number(/^shop .* (\d+\.\d\d) /m.exec((await ok('list')).text)?.[1])
  await wait('1d')
  const before = await cost()
  await ok('save shop --as gold')
  expect(before).toBeGreaterThan(1)
  expect(await cost()).toBeGreaterThanOrEqual(before)
})

const ERASE_LINE = '\u001B[2K'

test('in 80 columns, long commands show the progress view, and what the user needs stays in full', async () => {
  const { ok } = await start({ terminal: { columns: 80, rows: 24 } })
  /** All that was ever drawn, and what follows the last frame. */
  const watch = async (line: string) => {
    const { text } = await ok(line)
    const drawn = stripVTControlCharacters(text)
    // A command is never broken, so that it can be copied.
    const prose = drawn.split('\n').filter((one) => one.includes(' ') && !/^ +rke2-action /.test(one))
    expect(prose.filter((one) => one.length > 80 || /^ +\d+\.\ds {2}|\S…/.test(one))).toEqual([])
    return { drawn, last: stripVTControlCharacters(text.split(ERASE_LINE).at(-1) ?? '') }
  }
  expect((await watch('plan shop --servers 1')).drawn).toContain('create instance shop-server-1')
  await watch('up shop --servers 1 --agents 3 --balancer none')
  expect((await watch('scale shop --agents 1')).drawn).toMatch(/remove-nodes .* node 2 of 2: /)
  expect((await watch('backup shop --backup-to s3://acme --backup-every 6h')).last).toMatch(
    /✓ backup .*\ss3:\/\/acme\/shop\/\w+-\w+\.db\n.*\srke2-action list --backups s3:\/\/acme\/shop --aws-region eu-west-1\n/s,
  )
  expect((await watch('logs shop')).last).toMatch(/✓ logs .*2 of 2 machines/s)
  expect((await watch('recover shop --dry-run')).last).toMatch(/✓ recover /)
  expect((await watch('sweep')).last).toMatch(/\nshop stays/)
  expect((await watch('down shop --dry-run')).drawn).toContain('would delete instances: shop-server-1')
  expect((await watch('up shop --teardown always')).last).toMatch(
    /^shop is deleted.*\n ✓ teardown .* nothing is left/,
  )
})
