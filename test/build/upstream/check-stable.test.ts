import { once } from 'node:events'
import { createServer } from 'node:http'
import { expect, test } from '@jest/globals'
import { checkStable } from '../../../bin/build/upstream/check-stable.ts'
import { DEFAULT_MINOR } from '../../../src/decisions/rke2/default-minor.ts'

const minor = Number(DEFAULT_MINOR.split('.')[1])

test.each([
  [`v1.${minor - 1}.9+rke2r1`, false],
  [`v1.${minor}.99+rke2r1`, false],
  [`v1.${minor + 1}.0+rke2r1`, true],
])('with stable at %s, the default is behind: %s', async (stable, differs) => {
  await using server = createServer((_, response) =>
    response.writeHead(302, { location: `/tag/${stable}`, connection: 'close' }).end(),
  )
  await once(server.listen(0, '127.0.0.1'), 'listening')
  expect(await checkStable(`http://127.0.0.1:${server.address().port}`)).toEqual({
    differs,
    report: expect.stringContaining(stable),
  })
})
