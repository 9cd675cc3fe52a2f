import { StartInstancesCommand } from '@aws-sdk/client-ec2'
import { afterAll, beforeAll, expect, test } from '@jest/globals'
import { type Cloud, startCloud } from '../cloud.ts'
import { ec2, machines, onNode } from '../run-command.ts'

let cloud: Cloud
beforeAll(async () => {
  cloud = await startCloud()
})
afterAll(() => cloud.stop())

async function act(action: string, inputs: Record<string, string> = {}): Promise<string> {
  const { exitCode, log } = await cloud.act(action, inputs)
  expect(exitCode ? log : '').toBe('')
  return log
}

const QUICK = { profile: 'quick', 'api-access': 'none' }
const SAVE = { 'cluster-name': 'demo', as: 'shop' }
const COPY = { 'cluster-name': 'pr-42' }
const KUBECTL = '/var/lib/rancher/rke2/bin/kubectl --kubeconfig /etc/rancher/rke2/rke2.yaml'
const onServer = (...commands: string[]) => onNode(cloud, 'demo-server-1', ...commands)

test('a cluster survives a killed save, is saved and deleted, and its copy has its data and grows', async () => {
  await act('cluster', { 'cluster-name': 'demo', ttl: '4h', servers: '1', agents: '1', ...QUICK })
  await onServer(
    `${KUBECTL} create configmap stock --from-literal=apples=7 --dry-run=client -o yaml | ${KUBECTL} apply -f -`,
    'echo 4000000000 >/var/lib/rke2-action/expires-at',
  )
  await cloud.act('save', SAVE, { killAt: /\d of 2 ready/ })
  // As somebody would in the console.
  await ec2(cloud).send(new StartInstancesCommand({ InstanceIds: Object.values(await machines(cloud)) }))
  while (
    (await onServer('systemctl is-active rke2-server rke2-action-expiry').catch(() => '')) !==
    'active\nactive\n'
  )
    await new Promise((resolve) => setTimeout(resolve, 1000))
  // biome-ignore lint/suspicious/noThenProperty: an input
  expect(await act('save', { ...SAVE, then: 'delete' })).not.toContain('resuming')
  expect(await act('list')).toMatch(/shop +demo +1 +1 +ready/)

  await act('cluster', { ...COPY, from: 'shop', ...QUICK })
  expect(await onServer(`${KUBECTL} get configmap stock -o jsonpath={.data.apples}`)).toBe('7')
  const config = await onServer(
    'grep -v ^token /etc/rancher/rke2/config.yaml',
    'stat -c %a /etc/rancher/rke2/config.yaml',
  )
  expect(config).toMatch(
    new RegExp(`pr-42-rke2-.*provider-id=\\S+/${(await machines(cloud))['demo-server-1']}\n.*600\n$`, 's'),
  )
  expect(config).not.toContain('demo-rke2-')
  expect(
    await onServer('test ! -e /var/lib/rke2-action/expires-at && systemctl is-active rke2-action-expiry'),
  ).toBe('active\n')

  await act('sweep', { 'delete-saved': 'shop' })
  await act('scale', { ...COPY, agents: '2' })
  expect(await onServer(`${KUBECTL} get nodes`)).toContain('demo-agent-2')
  await act('teardown', COPY)
  expect(await (await fetch(`${cloud.endpoint}/_local-cloud/resources`)).json()).toEqual([])
}, 480_000)
