import { StopInstancesCommand, TerminateInstancesCommand } from '@aws-sdk/client-ec2'
import { afterAll, beforeAll, expect, test } from '@jest/globals'
import { type Cloud, startCloud } from '../cloud.ts'
import { ec2, machines, onNode } from '../run-command.ts'

let cloud: Cloud
beforeAll(async () => {
  cloud = await startCloud()
})
afterAll(() => cloud.stop())

const NAMED = { 'cluster-name': 'five', profile: 'quick' }
const CONFIRMED = { ...NAMED, confirm: 'five', timeout: '3m' }
const KUBECTL = '/var/lib/rancher/rke2/bin/kubectl --kubeconfig /etc/rancher/rke2/rke2.yaml'
const LATE = '{"apiVersion":"v1","kind":"Namespace","metadata":{"name":"late"}}'

async function servers(...indexes: number[]) {
  const ids = await machines(cloud)
  return { InstanceIds: indexes.map((index) => ids[`five-server-${index}`] ?? '') }
}

async function act(action: string, inputs: Record<string, string>, code: number): Promise<string> {
  const { exitCode, log } = await cloud.act(action, inputs)
  if (exitCode !== code) throw new Error(`${action} ended with ${exitCode}:\n${log}`)
  return log
}

test('two of five servers survive: the cluster continues from the newer one, also after a kill, and its agent follows', async () => {
  await act(
    'cluster',
    { ...NAMED, ttl: '4h', servers: '5', agents: '1', checks: 'etcd', 'api-access': 'none' },
    0,
  )
  await onNode(cloud, 'five-server-2', '/usr/local/bin/rke2-killall.sh')
  await onNode(cloud, 'five-server-4', `until echo '${LATE}' | ${KUBECTL} apply -f -; do sleep 1; done`)
  await ec2(cloud).send(new TerminateInstancesCommand(await servers(1, 3)))
  await ec2(cloud).send(new StopInstancesCommand(await servers(5)))
  await onNode(
    cloud,
    'five-server-4',
    'while curl -sm 2 127.0.0.1:2381/health | grep -q true; do sleep 1; done',
  )
  expect(await act('recover', CONFIRMED, 1)).toMatch(/the quorum can be restored.*Start five-server-5/s)

  await ec2(cloud).send(new TerminateInstancesCommand(await servers(5)))
  expect(await act('recover', NAMED, 1)).toMatch(
    /kept: the data of five-server-4.*five-server-2 is \d+ writes behind.*after about 20.*confirm: five/s,
  )
  await cloud.act('recover', CONFIRMED, { killAt: /start-server/ })
  expect(await act('recover', CONFIRMED, 0)).toMatch(/nothing is reset.*rejoin five-server-2.*5 voters/s)
  expect(await onNode(cloud, 'five-server-2', `${KUBECTL} get namespace late`)).toMatch(/^late /m)
  expect(await act('recover', NAMED, 0)).toContain('etcd has a quorum')
}, 480_000)
