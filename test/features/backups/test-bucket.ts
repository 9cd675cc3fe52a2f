import { once } from 'node:events'
import { request } from 'node:http'
import { buffer } from 'node:stream/consumers'
import { SSMClient } from '@aws-sdk/client-ssm'
import { SignatureV4 } from '@smithy/signature-v4'

interface Account {
  readonly endpoint: string
  readonly accessKeyId: string
  readonly secretAccessKey: string
}

/** Creates a bucket in a local cloud, as its user would. */
export async function createBucket(
  { endpoint, ...credentials }: Account,
  name: string,
  region = 'eu-west-1',
) {
  const { sha256 } = new SSMClient({ region, credentials }).config
  const signer = new SignatureV4({ service: 's3', region, credentials, sha256, uriEscapePath: false })
  const call = async (method: string, key: string, body?: Buffer | string) => {
    const url = new URL(`${endpoint}/${name}/${key}`)
    const { protocol, hostname, host, pathname: path } = url
    const query = Object.fromEntries(url.searchParams)
    const { headers } = await signer.sign({
      method,
      protocol,
      hostname,
      path,
      query,
      body,
      headers: { host },
    })
    // Not fetch, whose requests don't hold virtual time.
    const [response] = await once(request(url, { method, headers, agent: false }).end(body), 'response')
    const answer = await buffer(response)
    if (response.statusCode >= 300) throw new Error(String(answer))
    return answer
  }
  await call(
    'PUT',
    '',
    `<CreateBucketConfiguration><LocationConstraint>${region}</LocationConstraint></CreateBucketConfiguration>`,
  )
  return {
    put: (key: string, body: Buffer | string) => call('PUT', key, body),
    get: (key: string) => call('GET', key),
    /** Makes a KMS key the default, and refuses uploads that don't name it. */
    async demandKey() {
      const rule = `<SSEAlgorithm>aws:kms</SSEAlgorithm><KMSMasterKeyID>${KMS_KEY}</KMSMasterKeyID>`
      await call('PUT', '?encryption', rule)
      await call('PUT', '?policy', DEMANDS_KMS)
    },
    keys: async (prefix: string) => [
      ...(String(await call('GET', `?list-type=2&prefix=${prefix}`)).match(/(?<=<Key>)[^<]+/g) ?? []),
    ],
  }
}

export const KMS_KEY = 'arn:aws:kms:eu-west-1:123456789012:key/1234abcd-12ab-34cd-56ef-1234567890ab'

/** A bucket policy that refuses uploads whose headers don't name the key. */
export const DEMANDS_KMS = JSON.stringify({
  Statement: [
    { Null: { 's3:x-amz-server-side-encryption': 'true' } },
    { StringNotEquals: { 's3:x-amz-server-side-encryption-aws-kms-key-id': KMS_KEY } },
  ].map((Condition) => ({
    Effect: 'Deny',
    Principal: '*',
    Action: 's3:PutObject',
    Resource: '*',
    Condition,
  })),
})
