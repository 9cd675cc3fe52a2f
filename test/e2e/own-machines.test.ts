import { readFileSync } from 'node:fs'
import { GetParameterCommand } from '@aws-sdk/client-ssm'
import { afterAll, beforeAll, expect, test } from '@jest/globals'
import { installMachine, runOnMachine } from '../../local-cloud/client.ts'
import { type Cloud, FAST, startCloud } from './cloud.ts'
import { ssm } from './run-command.ts'

let cloud: Cloud
beforeAll(async () => {
  cloud = await startCloud('light', [...FAST, '--topology', 'datacenter'])
})
afterAll(() => cloud.stop())

const SIZE = { 'cluster-name': 'berlin', servers: '3', agents: '1', topology: 'datacenter' }
const ROLES = ['server', 'server', 'server', 'agent', 'balancer', 'balancer'] as const

const onMachine = (machine: number, script: string) => runOnMachine(cloud.endpoint, { machine, script })

async function joinScriptOf(role: (typeof ROLES)[number]): Promise<string> {
  const Name = `/rke2-action/berlin/join-${role}`
  const { Parameter } = await ssm(cloud).send(new GetParameterCommand({ Name, WithDecryption: true }))
  return Parameter?.Value ?? ''
}

/** Files that only a machine of a cluster has. */
const traces =
  'find /etc/rancher /var/lib/rancher /var/lib/rke2-action /var/lib/kubelet /root /usr/local/bin -type f 2>/dev/null | head -3'

test('own machines join with the printed command, become a verified cluster, and are clean after the teardown', async () => {
  const invitation = await cloud.act('invite-machines', SIZE)
  expect([invitation.exitCode, invitation.log]).toEqual([
    0,
    expect.stringMatching(/join-server .*--output text/),
  ])
  const join = async (role: (typeof ROLES)[number], at: number) => {
    const machine = at + 1
    await installMachine(cloud.endpoint, { machine })
    expect(await onMachine(machine, traces)).toEqual({ code: 0, output: '' })
    const script = await joinScriptOf(role)
    expect(invitation.log).not.toContain(/ACTIVATION_CODE='(.*)'/.exec(script)?.[1])
    expect(await onMachine(machine, script)).toMatchObject({ code: 0 })
    // Running it twice is harmless.
    if (machine === 1)
      expect(await onMachine(machine, script)).toMatchObject({ output: expect.stringContaining('already') })
  }
  await Promise.all(ROLES.map(join))

  const settings = {
    ...SIZE,
    'balancer-address': '192.168.10.5',
    'small-machines': 'warn',
    wireguard: 'false',
    drills: 'lose-one-server, lose-balancer',
  }
  const up = await cloud.act('cluster', settings)
  expect([up.exitCode, up.log]).toEqual([0, expect.stringContaining('berlin is highly available')])
  expect(up.log).toMatch(/- lose-one-server: .*can’t power off your own machines/)
  expect(up.log).toMatch(/✓ lose-balancer: site-[56] took over from site-[56]/)
  expect(readFileSync(up.outputs['kubeconfig-path'] ?? '', 'utf8')).toContain('https://192.168.10.5:6443')
  expect((await onMachine(1, traces)).output).toContain('/etc/rancher/rke2')

  const down = await cloud.act('teardown', { 'cluster-name': 'berlin' })
  expect([down.exitCode, down.log]).toEqual([0, expect.stringContaining('site-1 is clean')])
  // A timer deregisters each machine half a minute after its answer. Its unit is started here, to save that wait.
  const leave =
    'systemctl start rke2-action-leave; while systemctl is-active --quiet rke2-action-leave; do sleep 0.2; done'
  const left = await Promise.all(ROLES.map((_, at) => onMachine(at + 1, `${leave}; ${traces}`)))
  expect(left).toEqual(ROLES.map(() => ({ code: 0, output: '' })))
}, 600_000)
