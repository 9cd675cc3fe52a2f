import { execFile } from 'node:child_process'
import { createHash, randomBytes } from 'node:crypto'
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { promisify } from 'node:util'
import { afterEach, expect, test } from '@jest/globals'
import { faultSchema } from '../../../local-cloud/src/simulated-aws/fault-options.ts'
import { authorityOf } from '../../../local-cloud/src/simulated-aws/services/authority.ts'
import { createServices } from '../../../local-cloud/src/simulated-aws/services/create-services.ts'
import { recordHypervisor } from '../../../local-cloud/src/simulated-aws/services/record-hypervisor.ts'
import { serveS3 } from '../../../local-cloud/src/simulated-aws/services/s3/serve-s3.ts'
import { policySchema } from '../../../local-cloud/src/simulated-aws/world/policy.ts'
import { createWorld } from '../../../local-cloud/src/simulated-aws/world/world.ts'
import { startWireServer } from '../../../local-cloud/test/simulated-aws/wire/wire-server.ts'
import { bucketName } from '../../../src/decisions/state/bucket-name.ts'
import { backupProgram } from '../../../src/features/backups/platform/backup-scripts.ts'
import { fetchSnapshot } from '../../../src/features/backups/platform/restore-scripts.ts'
import { awsClients } from '../../../src/platform/aws/clients.ts'
import { ensureClusterBucket, findClusterFolder } from '../../../src/platform/aws/cluster-bucket.ts'
import { writeSecret } from '../../../src/platform/aws/parameters.ts'
import { getObject, headObject, presignGet } from '../../../src/platform/aws/s3.ts'
import { callS3 } from '../../../src/platform/aws/s3-request.ts'
import { uploadObject } from '../../../src/platform/aws/s3-upload.ts'
import { systemClock } from '../../../src/runtime/clock.ts'
import { silentLog } from '../../../src/runtime/log.ts'
import { DEMANDS_KMS, KMS_KEY } from '../../features/backups/test-bucket.ts'

const MIB = 1 << 20
const TAGS = { 'rke2-action:cluster': 'shop', team: 'a & b' }
const BUCKET = 'rke2-shop-123456789012-eu-west-1-an'

const before = { ...process.env }
const closing: (() => Promise<void>)[] = []
afterEach(async () => {
  for (const close of closing.splice(0)) await close()
  process.env = { ...before }
})

const allowing = (...Action: string[]) =>
  policySchema.parse(JSON.stringify({ Statement: { Effect: 'Allow', Action, Resource: '*' } }))

async function openS3() {
  const closed = new AbortController()
  const time = { ahead: 0 }
  const clock = { now: () => Date.now() + time.ahead, sleep: () => systemClock.sleep(1) }
  const world = createWorld({ clock: { ...systemClock, now: clock.now }, speed: 200, signal: closed.signal })
  const directory = mkdtempSync(join(tmpdir(), 's3-'))
  const hypervisor = recordHypervisor({ world, answer: () => ({ exitCode: 0, stdout: '' }) })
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
    file: { ...created.folder, key: `${created.folder.key}/it's (a) file+.tar` },
    allowOnly: (...actions: string[]) => Object.assign(world, { userPolicy: allowing(...actions) }),
    inject: (kind: string, operation: string) =>
      world.faults.inject(faultSchema.parse(`${kind}:${operation}`)),
  }
}

async function* chunksOf(content: Buffer, size = 700_001) {
  for (let at = 0; at < content.length; at += size) yield content.subarray(at, at + size)
}

const sha256 = (content: Buffer) => createHash('sha256').update(content).digest('hex')

/** As a node does it. */
async function download(url: string): Promise<string> {
  const program =
    'import sys; from lib import presigned; print(presigned.download(sys.argv[1], lambda r: r.read()))'
  const run = promisify(execFile)('python3', ['-Bc', program, url], {
    cwd: 'src/platform/nodes',
    env: process.env,
  })
  return (await run.catch((error) => ({ stdout: error.stderr }))).stdout.trim()
}

test('the bucket is created once, with its tags, also by two runs at once', async () => {
  const { world, context } = await openS3()
  expect(world.buckets.get(BUCKET)?.tags).toMatchObject(TAGS)
  const tags = { 'rke2-action:cluster': 'pr-1' }
  const [one, other] = await Promise.all([1, 2].map(() => ensureClusterBucket(context, 'pr-1', tags)))
  expect([one, other]).toEqual(Array(2).fill({ folder: await findClusterFolder(context, 'pr-1') }))
  expect(world.buckets.size).toBe(2)
  expect(bucketName('a'.repeat(27), { account: world.account, region: 'ap-southeast-1' })).toHaveLength(63)
})

test('a role without rights is refused, and so is a bucket of that name without the tag', async () => {
  const { world, context, allowOnly } = await openS3()
  Object.assign(world.buckets.get(BUCKET) ?? {}, { tags: {} })
  expect(await ensureClusterBucket(context, 'shop', TAGS)).toEqual({
    refused: expect.stringMatching(/lacks the tag/),
  })
  expect(await findClusterFolder(context, 'shop')).toBeUndefined()
  allowOnly('s3:CreateBucket')
  expect(await ensureClusterBucket(context, 'pr-1', TAGS)).toEqual({
    refused: expect.stringMatching(/s3:TagResource/),
  })
  expect(world.buckets.size).toBe(1)
})

test('an upload survives errors and lost responses, and reads only four parts ahead', async () => {
  const { context, file, inject, directory } = await openS3()
  inject('error-after', 'UploadPart')
  inject('lose-answer', 'CompleteMultipartUpload')
  const content = Buffer.alloc(49 * MIB, randomBytes(1009))
  let [read, sent, ahead] = [0, 0, 0]
  async function* source() {
    for await (const chunk of chunksOf(content)) {
      ahead = Math.max(ahead, read - sent)
      read += chunk.length
      yield chunk
    }
  }
  await uploadObject(context, file, source(), { onProgress: (bytes) => (sent = bytes) })
  expect([sent, ahead <= 32 * MIB, ahead > 24 * MIB]).toEqual([content.length, true, true])
  expect(sha256(await getObject(context, file, buffer))).toBe(sha256(content))
  const range = { headers: { range: `bytes=${8 * MIB - 2}-${8 * MIB + 1}` } }
  expect(await callS3(context, file, range, buffer)).toEqual(content.subarray(8 * MIB - 2, 8 * MIB + 2))
  expect(readdirSync(directory)).toHaveLength(7)
})

test('an upload whose source fails leaves neither an object nor parts', async () => {
  const { world, context, file, directory } = await openS3()
  async function* source() {
    yield Buffer.alloc(9 * MIB)
    throw new Error('docker save failed')
  }
  await expect(uploadObject(context, file, source())).rejects.toThrow('docker save failed')
  expect(await headObject(context, file)).toBeUndefined()
  expect([world.buckets.get(BUCKET)?.uploads.size, readdirSync(directory)]).toEqual([0, []])
})

test('an upload names the default key of a bucket that demands it', async () => {
  const { world, context, file, allowOnly } = await openS3()
  const encryption = { algorithm: 'aws:kms', keyId: KMS_KEY }
  Object.assign(world.buckets.get(BUCKET) ?? {}, { encryption, policy: policySchema.parse(DEMANDS_KMS) })
  const upload = () => uploadObject(context, file, chunksOf(Buffer.alloc(0)))
  expect(await upload()).toBe(0)
  allowOnly('s3:*')
  await expect(upload()).rejects.toThrow('kms:GenerateDataKey')
  allowOnly('s3:PutObject', 'kms:*')
  await expect(upload()).rejects.toFailWith('s3-request-failed', 'explicit deny in a resource-based policy')
})

test('a presigned URL reads one object with the rights of the signer, until it expires', async () => {
  const { context, file, time, allowOnly } = await openS3()
  await uploadObject(context, file, chunksOf(Buffer.from('image')))
  const url = await presignGet(context, file, 600)
  expect(await download(url)).toBe("b'image'")
  expect(await download(url.replace('.tar', '.db'))).toMatch(/\.db: SignatureDoesNotMatch: [^?]*$/)
  allowOnly('s3:PutObject')
  expect(await download(url)).toMatch(/not authorized to perform: s3:GetObject/)
  time.ahead = 602_000
  expect(await download(url)).toMatch(/Request has expired/)
})

test('a server uploads to a bucket that demands its key, and fetches a snapshot by the URL in a parameter', async () => {
  const { world, context, file, directory } = await openS3()
  const encryption = { algorithm: 'aws:kms', keyId: KMS_KEY }
  Object.assign(world.buckets.get(BUCKET) ?? {}, { encryption, policy: policySchema.parse(DEMANDS_KMS) })
  const parameter = { name: '/url', description: 'URL', tags: {}, kmsKey: undefined }
  // A machine outside EC2 has temporary keys in a file.
  const { accessKeyId, secretAccessKey } = Object.assign(world.userKey, { sessionToken: 'token' })
  const keys = join(directory, 'keys')
  writeFileSync(
    keys,
    `[default]\naws_access_key_id=${accessKeyId}\naws_secret_access_key=${secretAccessKey}\naws_session_token=token`,
  )
  const env = {
    ...{ PATH: process.env['PATH'], AWS_ENDPOINT_URL: process.env['AWS_ENDPOINT_URL'], OWN_DATA: directory },
    ...{ AWS_SSM_INSTANCE_ID: 'mi-1', AWS_SSM_REGION_NAME: world.region, AWS_SHARED_CREDENTIALS_FILE: keys },
  }
  const put = `s3('PUT', '${BUCKET}', "${file.key}", file=io.BytesIO(b'etcd'), attempts=1)`
  await promisify(execFile)('python3', ['-ISc', `__name__ = 'test'\n${backupProgram()}\n${put}`], { env })
  expect(world.buckets.get(BUCKET)?.objects.get(file.key)?.encryption).toEqual(encryption)
  process.env['AWS_SESSION_TOKEN'] = 'token'
  const renewed = { ...context, aws: awsClients(world.region) }
  await writeSecret(renewed.aws.ssm, { ...parameter, value: await presignGet(renewed, file, 600) })
  const { body, settings } = fetchSnapshot(sha256(Buffer.from('etcd')), { URL_PARAMETER: parameter.name })
  const fetched = await promisify(execFile)('bash', ['-euc', `exec 3>&1\n${body}`], {
    env: { ...env, ...settings },
  })
  expect(JSON.parse(fetched.stdout)).toEqual({ present: true })
})

test('with AWS_USE_FIPS_ENDPOINT the bucket is part of a FIPS host name', async () => {
  const { context } = await openS3()
  process.env['AWS_USE_FIPS_ENDPOINT'] = 'true'
  const url = await presignGet(
    { ...context, aws: awsClients('us-east-2') },
    { bucket: 'acme', key: 'a/b' },
    60,
  )
  expect(url).toMatch(/^https:\/\/acme\.s3-fips\.us-east-2\.amazonaws\.com\/a\/b\?/)
})

test('S3 refuses a small part before the last, another owner, and to delete a bucket with objects', async () => {
  const { context, file } = await openS3()
  const started = await callS3(context, file, { method: 'POST', query: { uploads: '' } }, buffer)
  const uploadId = /<UploadId>(.*?)</.exec(String(started))?.[1] ?? ''
  let body = ''
  for (const partNumber of ['1', '2']) {
    const part = { method: 'PUT', query: { uploadId, partNumber }, body: 'x' } as const
    const etag = await callS3(context, file, part, async (response) => response.resume().headers.etag)
    body += `<Part><PartNumber>${partNumber}</PartNumber><ETag>${etag}</ETag></Part>`
  }
  const complete = callS3(context, file, { method: 'POST', query: { uploadId }, body }, buffer)
  await expect(complete).rejects.toThrow('EntityTooSmall')
  await expect(headObject(context, { ...file, owner: '999999999999' })).rejects.toThrow('AccessDenied')
  await callS3(context, file, { method: 'PUT', body: 'x' }, buffer)
  await expect(callS3(context, { ...file, key: '' }, { method: 'DELETE' }, buffer)).rejects.toThrow(
    'BucketNotEmpty',
  )
})
