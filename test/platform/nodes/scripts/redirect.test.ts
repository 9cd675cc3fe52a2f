import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname } from 'node:path'
import { expect, test } from '@jest/globals'
import { redirectAgent, redirectServer } from '../../../../src/platform/nodes/repair-scripts.ts'
import { createMachine, FAKE_SYSTEMCTL } from './machine.ts'

const CONFIG = '/etc/rancher/rke2/config.yaml'
const SAVED = '/var/lib/rancher/rke2/agent/etc/rke2-agent-load-balancer.json'
const DATA = '/var/lib/rancher/rke2/server/db/etcd/member/wal'
const restartsOf = (machine) => machine.calls().match(/systemctl restart/g)?.length

const ip = (host: number) => `10.0.0.${host}`
const serverLine = (host: number) => (host ? `server: https://${ip(host)}:9345\n` : '')

function machineWith(files: Record<string, string>, curl = 'exit 0') {
  const machine = createMachine({ systemctl: FAKE_SYSTEMCTL.replace('echo activating', 'echo active'), curl })
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(machine.disk(path)), { recursive: true })
    writeFileSync(machine.disk(path), content)
  }
  return machine
}

/** An agent with `server:` 10.0.0.1, whose RKE2 was started with `ranWith` and has saved these servers. */
function agentWith(ranWith: number, known: number[], curl?: string) {
  const saved = {
    ServerURL: `https://${ip(ranWith)}:9345`,
    ServerAddresses: known.map((one) => `${ip(one)}:9345`),
  }
  return machineWith({ [CONFIG]: serverLine(1), [SAVED]: JSON.stringify(saved, null, 2) }, curl)
}

test.each([true, false])(
  'an agent whose saved list has a living server is left alone, repair: %p',
  (repair) => {
    const agent = agentWith(1, [1, 2, 3])
    expect(agent.run(redirectAgent([ip(3)], { repair })).answer).toEqual({ restarted: false })
    expect([agent.read(CONFIG), agent.calls(), agent.has(SAVED)]).toEqual([serverLine(1), '', true])
  },
)

test.each([
  ['knows only former servers', () => agentWith(1, [1, 2, 33]), false],
  ['would drop its list, as its server was changed', () => agentWith(2, [3]), false],
  ['reaches no API after a recovery', () => agentWith(1, [1, 2, 3], 'exit 35'), true],
])('an agent that %s is restarted with a living server, once', (_, create, repair) => {
  const agent = create()
  expect(agent.run(redirectAgent([ip(3), ip(4)], { repair })).answer).toEqual({ restarted: true })
  expect(agent.run(redirectAgent([ip(3), ip(4)], { repair: false })).answer).toEqual({ restarted: false })
  expect([agent.read(CONFIG), restartsOf(agent), agent.has(SAVED)]).toEqual([serverLine(3), 1, false])
})

test('a machine that has not joined is left alone', () => {
  const machine = machineWith({}, 'exit 7')
  expect(machine.run(redirectAgent([ip(3)], { repair: true })).answer).toEqual({ restarted: false })
  expect(machine.run(redirectServer([ip(3)])).answer).toEqual({ changed: false })
})

test.each([
  ['keeps a living server', 1, [2, 1, 3], 1, true],
  ['gets another server than itself for a lost one', 1, [2, 11], 11, true],
  ['needs none when it is alone', 1, [2], 0, true],
  ['gets none if it had none', 0, [2, 3], 0, true],
  ['keeps its server while it has no data', 1, [2], 1, false],
])('a server %s', (_, before, living, after, hasData) => {
  const own = `node-ip: ${ip(2)}\n`
  const server = machineWith({ [CONFIG]: own + serverLine(before), ...(hasData && { [DATA]: '' }) })
  expect(server.run(redirectServer(living.map(ip))).answer).toEqual({ changed: before !== after })
  expect([server.read(CONFIG), server.calls()]).toEqual([own + serverLine(after), ''])
})

test('after a restore, an agent’s pods end before it registers again, also if it reaches the API', () => {
  const agent = agentWith(1, [1])
  expect(agent.run(redirectAgent([ip(1)], { repair: true, isRestored: true })).answer).toEqual({
    restarted: true,
  })
  expect(agent.calls()).toMatch(/systemctl stop rke2-agent\n.*systemctl restart --no-block rke2-agent/s)
})
