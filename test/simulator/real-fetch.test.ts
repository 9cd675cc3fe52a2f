import { once } from 'node:events'
import { createServer } from 'node:http'
import { expect, test } from '@jest/globals'
import { play } from './play.ts'

test('other tests can still fetch after a simulated process has run', async () => {
  await (await play()).run('uses teardown shop')
  const server = createServer((_, response) => response.end('ok')).listen(0, '127.0.0.1')
  await once(server, 'listening')
  const url = `http://127.0.0.1:${server.address().port}`
  const text = await fetch(url).then(
    (response) => response.text(),
    (error) => String(error.cause),
  )
  server.closeAllConnections()
  server.close()
  expect(text).toBe('ok')
})
