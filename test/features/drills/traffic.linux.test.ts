import { once } from 'node:events'
import { existsSync, mkdtempSync, rmSync } from 'node:fs'
import { createServer } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { afterAll, expect, test } from '@jest/globals'
import { parseRequestLog } from '../../../src/actions/verify-ha/report/traffic.ts'
import { requestLog, startProbe, stopRequests } from '../../../src/features/drills/probe-scripts.ts'
import { runScript } from '../../actions/verify-ha/checks/run-script.ts'

const home = mkdtempSync(join(tmpdir(), 'traffic-'))
afterAll(() => rmSync(home, { recursive: true }))

test('a node requests a Service at its address, logs each result, and leaves nothing', async () => {
  const seen: string[] = []
  const statuses = [200, 404, 200, 200, 503]
  const server = createServer(({ headers, url }, response) => {
    seen.push(`${headers.host}${url}`)
    response.writeHead(statuses.shift() ?? 200).end()
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const place = `shop.default:${server.address().port}/health?a=$(b)`
  const start = () =>
    runScript(startProbe(`http://${place}`, { host: '127.0.0.1', port: server.address().port }, 2), {}, home)
  try {
    expect((await start()).answer.failure).toBe('1 of 2 requests failed: status 404')
    await start()
    while (seen.length < 10) await once(server, 'request')
    const { part } = (await runScript(requestLog('probe', 0), {}, home)).answer
    const { requests } = parseRequestLog('a', gunzipSync(Buffer.from(part, 'base64')).toString())
    expect(new Set(requests.map(({ outcome, detail }) => `${outcome} ${detail}`))).toEqual(
      new Set(['ok status 200', 'no status 503']),
    )
    expect(seen[0]).toBe(place)
  } finally {
    await runScript(stopRequests('probe'), {}, home)
    server.close()
  }
  expect(existsSync(join(home, 'own/probe'))).toBe(false)
})
