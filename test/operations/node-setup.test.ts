import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { expect, test } from '@jest/globals'
import { nodeName } from '../simulator/nodes/machine.ts'
import { scriptFailure } from '../simulator/nodes/script.ts'
import { requestOf } from './command-request.ts'
import { ONE, start } from './running.ts'

/** A play whose machines note each script that they run. The script `exit 1` fails on agents. */
async function withSetup() {
  const played = await start()
  const ran: string[] = []
  played.account.scripts['node-setup'] = ({ machine: { disk, instanceId }, settings }) => {
    const script = requestOf(settings).script.trim()
    const [, name, role] = settings.NODES.split('\n')
      .map((line) => line.split(' '))
      .find(([id]) => id === instanceId)
    if (disk['setups']?.includes(script)) return { state: 'done-before' }
    if (disk.config) return { state: 'too-late' }
    ran.push(`${name}: ${script}`)
    if (script === 'exit 1' && role === 'agent')
      return { state: 'failed', ending: 'exited', code: 1, tail: 'E: no \x1b[2Jpackage\npassword=hunter2' }
    disk['setups'] = [...(disk['setups'] ?? []), script]
    return { state: 'done' }
  }
  return { ...played, taken: () => ran.splice(0) }
}

test('node-setup runs on all nodes before that of a group, later only on new machines, and a change is reported', async () => {
  const { ok, taken } = await withSetup()
  const groups = (count) =>
    `--node-groups '[{name: gpu, count: ${count}, node-setup: echo gpu}, {name: b, count: 1}]'`
  await ok(`up shop --servers 1 --balancer none --node-setup 'echo all' ${groups(1)}`)
  const first = taken()
  expect(first.slice(0, 3).sort((a, b) => a.localeCompare(b))).toEqual([
    'shop-agent-1: echo all',
    'shop-agent-2: echo all',
    'shop-server-1: echo all',
  ])
  expect(first.slice(3)).toEqual(['shop-agent-1: echo gpu'])
  await ok(`scale shop ${groups(2)}`)
  expect(taken()).toEqual(['shop-agent-3: echo all', 'shop-agent-3: echo gpu'])
  for (const _ of ['first', 'second'])
    expect((await ok("uses provision-nodes shop --node-setup 'echo new'")).text).toContain(
      'node-setup has not run on shop-',
    )
  expect(taken()).toEqual([])
})

test('a failure names the node and its last lines, RKE2 does not start, and a corrected script continues', async () => {
  const { account, ok, run, taken } = await withSetup()
  const result = await run(`up shop ${ONE} --node-setup 'exit 1'`)
  expect(result).toFailWith(
    'node-setup-failed',
    'shop-agent-1: exit code 1\n    E: no package\n    password=***',
  )
  expect((await run('uses bootstrap-first-server shop')).exitCode).toBe(0)
  expect(await run('uses join-agents shop')).toFailWith('node-setup-failed', 'shop-agent-1')
  expect(
    Object.values(account.fleet.machines)
      .filter(({ rke2 }) => rke2)
      .map(nodeName),
  ).toEqual(['shop-server-1'])
  taken()
  await ok(`uses provision-nodes+join-agents shop --node-setup 'echo fixed'`)
  expect(taken()).toEqual(['shop-agent-1: echo fixed'])
})

test('a copy does not run it again, but its new machines do', async () => {
  const { ok, taken } = await withSetup()
  await ok(`up shop ${ONE} --node-setup 'echo all'`)
  await ok('save shop --as golden')
  taken()
  await ok('up copy --from golden')
  expect(taken()).toEqual([])
  await ok('scale copy --agents 2')
  expect(taken()).toEqual(['shop-agent-2: echo all'])
})

test.each(['plan', 'up', 'uses provision-nodes', 'scale'])(
  '%s refuses other user data before any call',
  async (command) => {
    const { directory, run } = await start()
    const [config, packed] = [join(directory, 'cloud.yaml'), join(directory, 'setup.gz')]
    writeFileSync(config, '#cloud-config\npackages: [jq]')
    writeFileSync(packed, gzipSync('#!/bin/sh'))
    const groups = `--node-groups '[{name: a, count: 1, node-setup: ${config}}]'`
    const { calls, exitCode, text } = await run(`${command} shop --node-setup ${packed} ${groups}`)
    expect([calls, exitCode > 0]).toEqual([[], true])
    expect(text).toContain('setup.gz is not UTF-8 text')
    expect(text).toContain('a: node-setup: this is cloud-config')
  },
)

test('a machine that goes down with the waiting command gets the advice for reboots', async () => {
  const { account, run } = await start()
  account.scripts['node-setup'] = ({ settings }) => {
    if (settings['RESENT']) return { state: 'failed', ending: 'lost', code: null, tail: '' }
    throw scriptFailure('document process failed unexpectedly: ipc messaging received timeout signal')
  }
  const result = await run(`up shop ${ONE} --node-setup 'true && reboot'`)
  expect(result).toFailWith('node-setup-failed', '|| exit 194')
})
