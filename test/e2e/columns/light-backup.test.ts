import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { afterAll, beforeAll, expect, test } from '@jest/globals'
import { createBucket } from '../../features/backups/test-bucket.ts'
import { type Cloud, startCloud } from '../cloud.ts'
import { machines, onNode } from '../run-command.ts'

const directory = mkdtempSync(join(tmpdir(), 'rke2-action-backup-'))
let cloud: Cloud
beforeAll(async () => {
  cloud = await startCloud()
})
afterAll(async () => {
  await cloud.stop()
  rmSync(directory, { recursive: true })
})

const SMALL = {
  servers: '1',
  agents: '0',
  balancer: 'none',
  hubble: 'false',
  profile: 'quick',
  'api-access': 'none',
}
const KUBECTL = '/var/lib/rancher/rke2/bin/kubectl --kubeconfig /etc/rancher/rke2/rke2.yaml'

async function act(action: string, name: string, inputs: Record<string, string> = {}): Promise<string> {
  const { exitCode, log } = await cloud.act(action, { 'cluster-name': name, ...inputs })
  if (exitCode) throw new Error(log)
  return log
}

/** Also runs it again: that must be refused, and change nothing. @returns the log of the first run */
async function restoreTwice(name: string, inputs: Record<string, string>): Promise<string> {
  const state = async () => [
    await machines(cloud),
    await onNode(cloud, `${name}-server-1`, 'pgrep -x etcd', 'systemctl show -p MainPID rke2-server'),
  ]
  const first = await act('cluster', name, inputs)
  const before = await state()
  await expect(act('cluster', name, inputs)).rejects.toThrow(`${name} was already restored from`)
  expect(await state()).toEqual(before)
  return first
}

test('a backup is proven in an isolated cluster, and its bare snapshot replaces the lost original', async () => {
  const { AWS_ACCESS_KEY_ID: accessKeyId = '', AWS_SECRET_ACCESS_KEY: secretAccessKey = '' } = cloud.env
  const bucket = await createBucket(
    { endpoint: cloud.endpoint, accessKeyId, secretAccessKey },
    'acme',
    'us-west-2',
  )
  await bucket.demandKey()
  await act('cluster', 'prod', { ...SMALL, ttl: '4h', 'cluster-cidr': '10.50.0.0/16' })
  const secret = { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'shop' }, data: { a: btoa('b') } }
  await onNode(cloud, 'prod-server-1', `echo '${JSON.stringify(secret)}' | ${KUBECTL} apply -f -`)
  await act('backup', 'prod', { 'backup-to': 's3://acme', 'backup-every': '1m' })
  const [first = '', record = ''] = await bucket.keys('prod/')
  const token = await onNode(cloud, 'prod-server-1', 'cat /var/lib/rancher/rke2/server/token')
  expect(String(await bucket.get(record))).not.toContain(token.trim().split(':').at(-1))

  const proof = await restoreTwice('test', { ...SMALL, 'restore-from': 's3://acme/prod' })
  expect(proof).not.toMatch(/could not download/)
  expect(proof).toMatch(/objects of \d+ kinds restored.*nothing is missing/)
  const download = `curl -s -m 2 -o /dev/null ${cloud.urls['artifact-url']}; printf $?`
  expect([
    await onNode(cloud, 'prod-server-1', download),
    await onNode(cloud, 'test-server-1', download),
  ]).toEqual(['0', '28'])
  await onNode(cloud, 'test-server-1', `${KUBECTL} delete secret shop`)
  // The restore was judged before, so this is the user's own deletion.
  expect(await act('verify-ha', 'test', { checks: 'etcd' })).toMatch(/nothing is missing/)
  await act('teardown', 'test')

  while ((await bucket.keys('prod/')).length < 4) await sleep(1000)
  expect(await act('verify-ha', 'prod', { checks: 'snapshots' })).toMatch(
    /newest backup is .* old: s3:\/\/acme\/prod\//,
  )
  await act('teardown', 'prod')

  const files = {
    'restore-from': join(directory, 'snapshot'),
    'restore-token-file': join(directory, 'token'),
  }
  writeFileSync(files['restore-from'], await bucket.get(first))
  writeFileSync(files['restore-token-file'], token)
  const replacement = {
    isolate: 'false',
    ttl: '4h',
    agents: '1',
    'backup-to': 's3://acme',
    'backup-every': '6h',
  }
  expect(await restoreTwice('prod', { ...SMALL, ...files, ...replacement })).toMatch(
    /saved and read back.*nothing is missing/s,
  )
  expect(await onNode(cloud, 'prod-server-1', `${KUBECTL} get secret shop -o jsonpath={.data.a}`)).toBe(
    btoa('b'),
  )
}, 600_000)
