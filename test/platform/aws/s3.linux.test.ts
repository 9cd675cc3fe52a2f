import { execFile } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { expect, test } from '@jest/globals'
import { policySchema } from '../../../local-cloud/src/simulated-aws/world/policy.ts'
import { backupProgram } from '../../../src/features/backups/backup-scripts.ts'
import { fetchSnapshot } from '../../../src/features/backups/restore-scripts.ts'
import { uploadObject } from '../../../src/features/container-images/upload-object.ts'
import { awsClients } from '../../../src/platform/aws/clients.ts'
import { presignGet } from '../../../src/platform/aws/s3.ts'
import { DEMANDS_KMS, KMS_KEY } from '../../features/backups/test-bucket.ts'
import { BUCKET, chunksOf, openS3, sha256 } from './open-s3.ts'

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
  const url = await presignGet(renewed, file, 600)
  const { body, settings } = fetchSnapshot(
    { sha256: sha256(Buffer.from('etcd')), key: '' },
    { SNAPSHOT_URL: url },
  )
  const fetched = await promisify(execFile)('bash', ['-euc', `exec 3>&1\n${body}`], {
    env: { ...env, ...settings },
  })
  expect(JSON.parse(fetched.stdout)).toEqual({ present: true })
})
