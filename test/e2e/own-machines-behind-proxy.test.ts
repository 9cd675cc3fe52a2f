import { GetParameterCommand } from '@aws-sdk/client-ssm'
import { afterAll, beforeAll, expect, test } from '@jest/globals'
import { ensureSquid } from '../../bin/tools.mjs'
import { installMachine, runOnMachine } from '../../local-cloud/client.ts'
import { type Cloud, FAST, startCloud } from './cloud.ts'
import { copyTo } from './company-network.ts'
import { ssm } from './run-command.ts'
import { RELEASES, START_SQUID } from './squid.ts'

let cloud: Cloud
beforeAll(async () => {
  cloud = await startCloud('light', [...FAST, '--topology', 'datacenter'])
})
afterAll(() => cloud.stop())

const [SERVER, PROXY] = [1, 2]

async function onMachine(machine: number, script: string): Promise<string> {
  const { code, output } = await runOnMachine(cloud.endpoint, { machine, script })
  expect(code === 0 ? 0 : output).toBe(0)
  return output.trim()
}

async function act(action: string, inputs = {}): Promise<string> {
  const { exitCode, log } = await cloud.act(action, { 'cluster-name': 'berlin', ...inputs })
  expect(exitCode === 0 ? 0 : log).toBe(0)
  return log
}

/** What the command in the invitation prints. */
async function joinScriptIn(invitation: string): Promise<string> {
  const names = /for name in (.*?); do/.exec(invitation)[1].split(' ')
  const read = (Name) => ssm(cloud).send(new GetParameterCommand({ Name, WithDecryption: true }))
  return (await Promise.all(names.map(read))).map(({ Parameter }) => `${Parameter.Value}\n`).join('')
}

test('an own machine joins and downloads through a proxy that inspects TLS, and forgets it at the teardown', async () => {
  await Promise.all([SERVER, PROXY].map((machine) => installMachine(cloud.endpoint, { machine })))
  await copyTo((script) => onMachine(PROXY, script), ensureSquid(), '/opt/squid')
  const address = (machine) =>
    onMachine(machine, "ip -o -4 address show scope global | awk '{ print $4 }' | cut -d / -f 1")
  const proxy = {
    'node-ca': await onMachine(PROXY, START_SQUID),
    'node-proxy': `http://ci:hunter2@${await address(PROXY)}:3128`,
  }
  const traces = `grep -rl rke2-action/proxy /etc/systemd/system; find /etc/ssl/certs /usr/local/share -name 'rke2-action-*'
grep -cF -- '${proxy['node-ca'].split('\n')[6]}' /etc/ssl/certs/ca-certificates.crt || true`

  const size = { machines: 'own', servers: '1', agents: '0' }
  const invitation = await act('invite-machines', { ...size, ...proxy })
  await onMachine(SERVER, await joinScriptIn(invitation))
  const up = await act('cluster', {
    ...size,
    'artifact-url': RELEASES,
    'small-machines': 'warn',
    wireguard: 'false',
    checks: 'nodes',
  })
  expect(`${invitation}${up}`).not.toContain('hunter2')
  const seen = await onMachine(
    PROXY,
    `grep ' ${await address(SERVER)} ' /opt/squid/access.log | awk '{ print $6, $7 }' | sort -u`,
  )
  expect(seen).toMatch(new RegExp(`GET ${RELEASES}/v.*/rke2.linux.*POST http://169.254`, 's'))
  expect(await onMachine(SERVER, traces)).toMatch(/rke2-server\.service\.d.*\n1$/s)

  await act('teardown')
  expect(await onMachine(SERVER, traces)).toBe('0')
}, 600_000)
