import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { environmentOf, startLocalCloud } from '../../../local-cloud/client.ts'
import operations from '../../../local-cloud/src/simulated-aws/wire/operations.json' with { type: 'json' }
import { AwsFault, type Handler, type Handlers } from '../../../local-cloud/src/simulated-aws/wire/service.ts'
import { type SdkService, sdkSender } from '../../../local-cloud/test/simulated-aws/wire/sdk-clients.ts'
import { startWireServer } from '../../../local-cloud/test/simulated-aws/wire/wire-server.ts'
import { runAction } from '../../run-action.ts'
import { condensed, type RecordedStep } from './conversation.ts'

// Records the AWS calls of a complete run with its teardown, through a proxy in front of a local cloud with sandboxed machines.
// README.md in this directory describes how to run it.

const dist = join(process.cwd(), 'dist')
const cloud = await startLocalCloud(join(dist, 'local-cloud/index.js'), [])
const { accessKeyId, secretAccessKey, endpoint, region, channelUrl, artifactUrl } = cloud.ready
const key = { accessKeyId, secretAccessKey }
const steps: RecordedStep[] = []

function passingOn(service: SdkService, operation: string): Handler {
  const send = sdkSender(service, endpoint, { credentials: key, region })
  return async (input) => {
    try {
      const output = await send(operation, input)
      steps.push({ service, operation, input, output })
      return output
    } catch (error) {
      const { name, Code: code = name, message, $metadata } = error as Error & Refusal
      steps.push({ service, operation, input, error: code })
      const status = $metadata?.httpStatusCode
      throw new AwsFault(code, message, status === undefined ? {} : { status })
    }
  }
}

interface Refusal {
  Code?: string
  $metadata?: { httpStatusCode?: number }
}

const handlers: Handlers = Object.fromEntries(
  Object.entries(operations).map(([service, names]) => [
    service,
    Object.fromEntries(names.map((name) => [name, passingOn(service as SdkService, name)])),
  ]),
)
const server = await startWireServer(handlers, {
  authority: { keyOf: (id) => (id === key.accessKeyId ? key : undefined), now: Date.now },
})
const directory = mkdtempSync(join(tmpdir(), 'rke2-action-record-'))
const act = async (action: string, inputs: Record<string, string>) => {
  const { exitCode } = await runAction({
    file: join(dist, action, 'index.js'),
    inputs: { 'cluster-name': 'demo', ...inputs },
    env: environmentOf({ ...cloud.ready, endpoint: server.endpoint }),
    directory,
    signal: new AbortController().signal,
    onLine: console.log,
  })
  if (exitCode !== 0) throw new Error(`${action} ended with ${exitCode}`)
}
try {
  const size = { ttl: '4h', servers: '3', agents: '1', wireguard: 'false' }
  await act('cluster', { ...size, 'channel-url': channelUrl, 'artifact-url': artifactUrl })
  await act('teardown', {})
} finally {
  rmSync(directory, { recursive: true, force: true })
  await server.close()
  await cloud.stop()
}
const file = join(process.cwd(), 'test/peers/moto/conversation.jsonl')
writeFileSync(
  file,
  condensed(steps)
    .map((step) => `${JSON.stringify(step)}\n`)
    .join(''),
)
