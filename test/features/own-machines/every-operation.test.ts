import { expect, test } from '@jest/globals'
import { running } from '../../operations/running.ts'
import { invited } from './invited.ts'

const OLD = '--rke2-version v1.34.3+rke2r1'
const CHANGES = /save-snapshot|download-rke2|upgrade-rke2|install-rke2|copy-data|reset-members/

async function aSite(size, hostnames, more = '') {
  const played = await invited(`--machines own ${size}`, hostnames)
  await played.ok(`up site --machines own ${size} --checks api ${more}`)
  const refuses = async (line, fault) => {
    const result = await played.run(line)
    expect(result).toFailWith('machines-unsuitable', fault)
    expect(result.calls.join()).not.toMatch(CHANGES)
  }
  return { ...played, refuses }
}

test('an upgrade is refused for a system that is too old for it, in EC2 too', async () => {
  const { account, ok, refused } = await running(`--servers 1 --agents 1 --balancer none ${OLD}`)
  account.amend('check-system', () => ({ cgroupV1: true }))
  await refused('upgrade shop --rke2-version v1.35.4+rke2r1', 'machines-unsuitable', 'cgroup v1')
  await ok('upgrade shop --restart')
})

test('an upgrade is refused for what up refuses', async () => {
  const { account, refuses } = await aSite('--servers 1 --agents 0', ['server-1'], OLD)
  account.amend('check-machine', () => ({ clock: 40 }))
  await refuses('upgrade site --rke2-version v1.35.4+rke2r1', 'server-1: its clock')
})

test('an upgrade asks for the ports that its settings add', async () => {
  const without = `--rke2-config 'ingress-controller: none'`
  const { account, ok, refuses } = await aSite('--servers 1 --agents 0', ['server-1'], without)
  const taken = [{ protocol: 'TCP', port: 80, holder: 'apache2' }]
  account.amend('check-machine', ({ settings }) => settings.NEW_PORTS.includes('/80') && { taken })
  await ok('upgrade site --restart')
  await refuses(`upgrade site --rke2-config 'ingress-controller: traefik'`, 'apache2 uses TCP port 80')
})

test('the plan of scale checks a new machine', async () => {
  const { account, ok, joinOwn, refuses } = await aSite('--servers 1 --agents 1', ['server-1', 'agent-1'])
  await ok('invite site --agents 2')
  await joinOwn('agent-2')
  account.amend('check-machine', () => ({ cgroupV1: true }))
  await refuses('scale site --agents 2 --dry-run', /^agent-2: it uses cgroup v1/m)
})

test('recover checks the machines before it resets etcd', async () => {
  const servers = ['server-1', 'server-2', 'server-3']
  const { account, call, lose, refuses, world } = await aSite('--servers 3 --agents 0', servers)
  const ids = [...world.registrations.keys()]
  for (const at of [1, 2]) {
    await lose(servers[at])
    await call('ssm', 'DeregisterManagedInstance', { InstanceId: ids[at] })
  }
  account.amend('check-machine', () => ({ clock: 40 }))
  await refuses('recover site --confirm site', 'server-1: its clock')
})

test('a restore checks the machines before it installs anything', async () => {
  const options = '--machines own --servers 1 --agents 0'
  const { account, ok, run } = await invited(options, ['server-1'])
  await ok('up old --servers 1 --agents 0 --balancer none --checks api --rke2-version v1.35.4+rke2r1')
  await ok('backup old --backup-to s3://acme')
  account.amend('check-machine', () => ({ cgroupV1: true }))
  const result = await run(`up site ${options} --restore-from s3://acme/old --isolate=false`)
  expect(result).toFailWith('machines-unsuitable', 'the kubelet of v1.35.4+rke2r1')
  expect(result.calls.join()).not.toMatch(CHANGES)
})

test('scale removes a machine that the check would refuse', async () => {
  const { account, ok } = await aSite('--servers 1 --agents 2', ['server-1', 'agent-1', 'agent-2'])
  account.amend('check-machine', () => ({ clock: 40 }))
  await ok('scale site --agents 1 --confirm site')
})
