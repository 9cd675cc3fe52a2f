import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals'
import { onPath } from '../../../local-cloud/src/host/tools/on-path.ts'
import { reportHtml } from '../../../src/actions/verify-ha/report/html.ts'
import { type Finding, type Report, reportSchema } from '../../../src/actions/verify-ha/report/report.ts'
import { openPage, type Page } from './browser.ts'
import { lowContrast } from './contrast.ts'

// GitHub's runners have all of them, but Ubuntu only lets the first one have its sandbox.
const browser = ['google-chrome', 'chromium', 'chromium-browser'].find((name) => onPath(name))
const suite = browser ? describe : describe.skip

const STEPS = {
  launched: 8,
  booted: 37,
  answered: 45,
  downloaded: 135,
  started: 137,
  imported: 160,
  ready: 220,
}
const AVAILABLE: Report = {
  ...reportSchema.parse(JSON.parse(readFileSync('test/actions/verify-ha/report/sample-report.json', 'utf8'))),
  startup: {
    startedAt: '2026-12-22T17:41:32.206Z',
    seconds: 221,
    balanced: 224,
    nodes: [
      { name: 'demo-server-1', ...STEPS, api: 179 },
      { name: 'demo-agent-1', ...STEPS },
    ],
  },
}
const CHANGES: Readonly<Record<string, Partial<Finding>>> = {
  etcd: { status: 'fail', detail: '2 of 3 voters are healthy', remedy: 'Start demo-server-2.' },
  zones: { status: 'warn', detail: '2 servers are in eu-west-1a', remedy: 'Use three zones.' },
  connectivity: {
    status: 'fail',
    detail: `25 of 30 pairs reached; ${'x'.repeat(200)}`,
    remedy: 'Open UDP 8472.',
    unreached: [{ from: 'demo-server-2', to: ['demo-agent-1'], count: 5, path: 'pod', why: 'no answer' }],
  },
  'lose-one-server': {
    requests: [{ what: 'writes', stepSeconds: 1, answered: [9, 0, 0, 8], failed: [0, 4, 0, 0] }],
  },
}
const FAILED: Report = {
  ...AVAILABLE,
  verdict: 'fail',
  findings: AVAILABLE.findings.map((one) => ({ ...one, ...CHANGES[one.name] })),
}

const FOCUSED = '[...document.querySelectorAll("summary")].indexOf(document.activeElement)'
const HIDDEN = '[...document.querySelectorAll("pre, li")].filter((one) => !one.checkVisibility()).length'

suite(`ha-report.html in a browser${browser ? '' : ' NOT RUN: there is no Chromium on the PATH'}`, () => {
  let directory: string
  let page: Page
  beforeAll(async () => {
    directory = mkdtempSync(join(tmpdir(), 'report-page-'))
    page = await openPage(browser ?? '')
  })
  afterAll(async () => {
    await page.close()
    rmSync(directory, { recursive: true })
  })
  const show = (media: 'screen' | 'print', scheme: 'light' | 'dark') =>
    page.send('Emulation.setEmulatedMedia', {
      media,
      features: [{ name: 'prefers-color-scheme', value: scheme }],
    })
  const resize = (width: number, height: number) =>
    page.send('Emulation.setDeviceMetricsOverride', { width, height, deviceScaleFactor: 1, mobile: true })
  const press = async (key: string, windowsVirtualKeyCode: number, text?: string) => {
    const one = { key, windowsVirtualKeyCode, ...(text ? { text } : {}) }
    await page.send('Input.dispatchKeyEvent', { type: 'keyDown', ...one })
    await page.send('Input.dispatchKeyEvent', { type: 'keyUp', ...one })
  }

  test.each([
    ['available', AVAILABLE],
    ['failed', FAILED],
  ])('a cluster that is %s', async (name, report) => {
    const file = join(directory, `${name}.html`)
    writeFileSync(file, reportHtml(report))
    const { href } = pathToFileURL(file)
    const before = page.events.length
    await resize(360, 640)
    await show('screen', 'light')
    await page.open(href)

    const events = page.events.slice(before)
    const requests = events.filter(({ method }) => method === 'Network.requestWillBeSent')
    expect(requests.map(({ params }) => (params['request'] as { url: string }).url)).toEqual([href])
    const problems = /^(Log\.entryAdded|Runtime\.(exceptionThrown|consoleAPICalled))$/
    expect(events.filter(({ method }) => problems.test(method))).toEqual([])

    // On a phone.
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(360)
    expect(await page.evaluate('document.querySelector("h1").getBoundingClientRect().bottom')).toBeLessThan(
      640,
    )

    // The keyboard reaches and opens all collapsed sections.
    const folded = Number(await page.evaluate('document.querySelectorAll("summary").length'))
    const reached = new Set<unknown>()
    // A table that is too wide can be scrolled, and gets the focus too.
    for (let presses = 0; presses < folded + 3; presses += 1) {
      await press('Tab', 9)
      reached.add(await page.evaluate(FOCUSED))
    }
    expect([...reached].filter((index) => index !== -1)).toHaveLength(folded)
    await page.evaluate('document.querySelector("summary").focus()')
    await press('Enter', 13, '\r')
    expect(await page.evaluate('document.querySelector("details").open')).toBe(true)

    // When printed, nothing is collapsed, and the colors are light.
    await show('print', 'dark')
    expect(await page.evaluate(HIDDEN)).toBe(0)
    expect(await lowContrast(page)).toEqual([])

    await page.evaluate('document.querySelectorAll("details").forEach((one) => { one.open = true })')
    for (const scheme of ['light', 'dark'] as const) {
      await show('screen', scheme)
      expect(await lowContrast(page)).toEqual([])
    }
  })
})
