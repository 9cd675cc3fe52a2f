import { X509Certificate } from 'node:crypto'
import { GetParameterCommand, PutParameterCommand } from '@aws-sdk/client-ssm'
import { afterAll, beforeAll, expect, test } from '@jest/globals'
import { parseKubeconfig } from '../../../src/decisions/state/kubeconfig.ts'
import { type Cloud, startCloud } from '../cloud.ts'
import { machines, onNode, ssm } from '../run-command.ts'

let cloud: Cloud
beforeAll(async () => {
  cloud = await startCloud()
})
afterAll(() => cloud.stop())

const NAMED = { 'cluster-name': 'day-two' }

async function act(action: string, inputs: Record<string, string> = {}): Promise<string> {
  const { exitCode, log } = await cloud.act(action, { ...NAMED, ...inputs })
  expect([exitCode, log]).toEqual([0, expect.anything()])
  return log
}

const KUBECONFIG = { Name: '/rke2-action/day-two/kubeconfig' }

async function storedKubeconfig() {
  const answer = await ssm(cloud).send(new GetParameterCommand({ ...KUBECONFIG, WithDecryption: true }))
  return answer.Parameter?.Value ?? ''
}

/** As after eleven months: two certificates of the server, and that of the stored kubeconfig, have 30 days left. */
async function ageCertificates() {
  const admin = await onNode(
    cloud,
    'day-two-server-1',
    'set -e; cd /var/lib/rancher/rke2/server/tls',
    'age() { openssl x509 -x509toreq -in $1.crt -key $1.key -copy_extensions copy >/tmp/request',
    'openssl x509 -req -in /tmp/request -copy_extensions copy -CA $2.crt -CAkey $2.key -days 30 -out $1.crt 2>/dev/null; }',
    'age client-admin client-ca; age etcd/peer-server-client etcd/peer-ca; base64 -w0 client-admin.crt',
  )
  const Value = (await storedKubeconfig()).replace(/(client-certificate-data: )\S+/, `$1${admin}`)
  await ssm(cloud).send(
    new PutParameterCommand({ ...KUBECONFIG, Value, Type: 'SecureString', Overwrite: true }),
  )
}

test('a cluster is listed, grows, shrinks, and renews its certificates node after node', async () => {
  await act('cluster', { ttl: '4h', servers: '1', agents: '1', profile: 'quick', 'api-access': 'none' })
  expect(await act('list')).toMatch(/day-two/)
  await act('scale', { agents: '2' })
  expect(Object.keys(await machines(cloud))).toHaveLength(3)
  await act('scale', { agents: '1' })
  expect(Object.keys(await machines(cloud))).toHaveLength(2)
  expect(await act('upgrade', { profile: 'quick' })).toMatch(/nothing to upgrade/)
  await ageCertificates()
  expect(await act('kubeconfig')).toMatch(
    /is valid until [\d-]+\. To renew it, run upgrade with restart: true/,
  )
  expect(await act('upgrade', { restart: 'true' })).toMatch(
    /running checks: [^\n]*conformance.*day-two-agent-1: restarting.*valid for at least 364 days/s,
  )
  const { validTo } = new X509Certificate(parseKubeconfig(await storedKubeconfig()).cert)
  expect((Date.parse(validTo) - Date.now()) / 86_400_000).toBeCloseTo(365, 0)
  await act('teardown')
})
