import { spawn } from 'node:child_process'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { createInterface } from 'node:readline'
import { expect, test } from '@jest/globals'
import { onPath } from '../../../local-cloud/src/host/tools/on-path.ts'
import { startSessionCloud } from '../../../local-cloud/test/simulated-aws/services/ssm/session-cloud.ts'

const PLUGIN = 'session-manager-plugin'
const runOrSkip = onPath(PLUGIN) ? test : test.skip
const unrun = onPath(PLUGIN) ? '' : `NOT RUN, there is no ${PLUGIN} on the PATH: `

runOrSkip(`${unrun}AWS’s own client reaches a port of a machine, and ends the session`, async () => {
  const server = createServer((request, response) => void request.pipe(response)).listen(0, '127.0.0.1')
  await new Promise((resolve) => server.once('listening', resolve))
  const cloud = await startSessionCloud()
  const session = await cloud.start((server.address() as AddressInfo).port)
  const { accessKeyId, secretAccessKey } = cloud.world.userKey
  // As awscli starts it.
  const plugin = spawn(
    PLUGIN,
    [
      ...['AWS_SSM_START_SESSION_RESPONSE', cloud.world.region, 'StartSession', ''],
      ...[JSON.stringify({ Target: cloud.target }), cloud.endpoint],
    ],
    {
      stdio: ['ignore', 'pipe', 'inherit'],
      env: {
        PATH: process.env['PATH'],
        AWS_SSM_START_SESSION_RESPONSE: JSON.stringify(session),
        AWS_ACCESS_KEY_ID: accessKeyId,
        AWS_SECRET_ACCESS_KEY: secretAccessKey,
      },
    },
  )
  try {
    const port = await localPort(createInterface({ input: plugin.stdout }))
    const body = 'x'.repeat(100_000)
    const answers = await Promise.all(
      Array.from({ length: 5 }, async () => {
        const response = await fetch(`http://127.0.0.1:${port}/`, { method: 'POST', body })
        return response.text()
      }),
    )
    expect(answers).toEqual(Array.from({ length: 5 }, () => body))
    const deleted = new Promise((resolve) => plugin.once('exit', resolve))
    plugin.kill('SIGINT')
    await deleted
    expect(await cloud.sessions()).toMatchObject([{ Status: 'Terminated' }])
  } finally {
    plugin.kill('SIGKILL')
    server.close()
  }
})

async function localPort(lines: AsyncIterable<string>): Promise<string> {
  let port = ''
  for await (const line of lines) {
    port = /^Port (\d+) opened/.exec(line)?.[1] ?? port
    if (line.startsWith('Waiting for connections')) return port
  }
  throw new Error('the plugin ended before it was ready for connections')
}
