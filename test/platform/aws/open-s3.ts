import { createHash } from 'node:crypto'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach } from '@jest/globals'
import { faultSchema } from '../../../local-cloud/src/simulated-aws/fault-options.ts'
import { authorityOf } from '../../../local-cloud/src/simulated-aws/services/authority.ts'
import { createServices } from '../../../local-cloud/src/simulated-aws/services/create-services.ts'
import { fakeHypervisor } from '../../../local-cloud/src/simulated-aws/services/fake-hypervisor.ts'
import { serveS3 } from '../../../local-cloud/src/simulated-aws/services/s3/serve-s3.ts'
import { policySchema } from '../../../local-cloud/src/simulated-aws/world/policy.ts'
import { createWorld } from '../../../local-cloud/src/simulated-aws/world/world.ts'
import { startWireServer } from '../../../local-cloud/test/simulated-aws/wire/wire-server.ts'
import { awsClients } from '../../../src/platform/aws/clients.ts'
import { ensureClusterBucket } from '../../../src/platform/aws/cluster-bucket.ts'
import { systemClock } from '../../../src/runtime/clock.ts'
import { silentLog } from '../../../src/runtime/log.ts'
import { saveEnv } from '../../save-env.mjs'
import { hurriedClock } from '../../simulator/virtual-time.ts'

export const TAGS = { 'rke2-action:cluster': 'shop', team: 'a & b' }
export const BUCKET = 'rke2-shop-123456789012-eu-west-1-an'

const restoreEnv = saveEnv()
const closing: (() => Promise<void>)[] = []
afterEach(async () => {
  for (const close of closing.splice(0)) await close()
  restoreEnv()
})

const allowing = (...Action: string[]) =>
  policySchema.parse(JSON.stringify({ Statement: { Effect: 'Allow', Action, Resource: '*' } }))

export async function openS3() {
  const closed = new AbortController()
  const time = { ahead: 0 }
  const clock = hurriedClock(Date.now())
  // S3 compares this with the date of signatures, which is the real one.
  const now = () => Date.now() + time.ahead
  const world = createWorld({ clock: { ...systemClock, now }, speed: 200, signal: closed.signal })
  const directory = mkdtempSync(join(tmpdir(), 's3-'))
  const hypervisor = fakeHypervisor({ world, answer: () => ({ exitCode: 0, stdout: '' }) })
  const handlers = createServices(world, hypervisor, { report: () => {} })
  const options = { authority: authorityOf(world) }
  const server = await startWireServer(handlers, options, (wire) => serveS3(world, wire, directory))
  closing.push(async () => {
    closed.abort()
    await server.close()
    rmSync(directory, { recursive: true })
  })
  Object.assign(process.env, {
    AWS_ENDPOINT_URL: server.endpoint,
    AWS_ACCESS_KEY_ID: world.userKey.accessKeyId,
    AWS_SECRET_ACCESS_KEY: world.userKey.secretAccessKey,
  })
  const context = { aws: awsClients(world.region), clock, log: silentLog, signal: closed.signal }
  const created = await ensureClusterBucket(context, 'shop', TAGS)
  if ('refused' in created) throw new Error(created.refused)
  return {
    ...{ world, context, directory, time },
    account: { endpoint: server.endpoint, ...world.userKey },
    file: { ...created.folder, key: `${created.folder.key}/it's (a) file+.tar` },
    allowOnly: (...actions: string[]) => Object.assign(world, { userPolicy: allowing(...actions) }),
    inject: (kind: string, operation: string) =>
      world.faults.inject(faultSchema.parse(`${kind}:${operation}`)),
  }
}

export async function* chunksOf(content: Buffer, size = 700_001) {
  for (let at = 0; at < content.length; at += size) yield content.subarray(at, at + size)
}

export const sha256 = (content: Buffer) => createHash('sha256').update(content).digest('hex')
