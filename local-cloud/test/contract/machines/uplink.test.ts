import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { Agent } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import {
  AuthorizeSecurityGroupEgressCommand,
  DescribeSecurityGroupsCommand,
  EC2Client,
  RevokeSecurityGroupEgressCommand,
} from '@aws-sdk/client-ec2'
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals'
import { parseReady, type Ready } from '../../../client.ts'
import { eventually } from '../eventually.ts'
import { step } from '../step.ts'
import { ANSWERED, DROPPED } from './curl-limits.ts'
import {
  CLOSED_ADDRESSES,
  type FakeRunner,
  PATH_MTU,
  RUNNER_ADDRESS,
  startFakeRunner,
} from './fake-runner.ts'
import { bundleCloud, clientOf, launchMachine } from './started-cloud.ts'

const directory = mkdtempSync(join(tmpdir(), 'uplink-'))
const program = join(directory, 'index.js')
const launchers: ChildProcess[] = []
let runner: FakeRunner

beforeAll(async () => {
  await bundleCloud(directory)
  runner = await startFakeRunner()
})
afterAll(async () => {
  await Promise.all(launchers.map(stop))
  runner.stop()
  rmSync(directory, { recursive: true })
})

async function start(...flags: string[]) {
  const [nsenter, ...args] = runner.enter
  const command = [process.execPath, program, 'start', '--state', directory, '--control-plane', 'light']
  const launcher = spawn(nsenter, [...args, ...command, '--speed', '100', ...flags], {
    stdio: ['pipe', 'pipe', 'inherit'],
  })
  launchers.push(launcher)
  const [line] = await once(launcher.stdout, 'data')
  const ready = parseReady(String(line)) as Ready
  const state = readdirSync(directory).find((name) => name.includes(`-${ready.pid}-`)) ?? ''
  // Its loopback is not ours.
  const httpAgent = new Agent({ socketPath: join(directory, state, 'api.sock') } as object)
  return { launcher, ready, client: { ...clientOf(ready), requestHandler: { httpAgent } } }
}

async function stop(launcher: ChildProcess) {
  if (launcher.exitCode === null && launcher.kill('SIGTERM')) await once(launcher, 'exit')
}

const untilOutput = (read: () => Promise<string>, expected: string) =>
  eventually(async () => {
    const output = await read()
    return output === expected || output
  })

/** Launches an instance, and returns a function that runs a script in its network and file system. */
async function launch({ ready, client }: Awaited<ReturnType<typeof start>>) {
  const name = `machine-of-${ready.pid}`
  await launchMachine(ready, `#!/bin/bash\nexec -a ${name} bash -c 'sleep 600; :'`, client)
  const pid = await runner.run(`timeout 60 bash -c 'until pgrep -of "^${name} "; do sleep 0.1; done'`)
  return (script: string) => runner.run(`nsenter -t ${pid} --net --mount bash <<'END'\n${script}\nEND`)
}

const fetchFrom = (host: string, limit = ANSWERED) =>
  `curl -s --noproxy '*' ${limit} http://${host} || echo closed`
const ADDRESS = "ip -4 -o address show eth0 | grep -oP 'inet \\K[\\d.]+'"
/** Prints curl's code for a port on which nothing listens: only a machine that is reached can refuse. */
const knock = (address: string, limit = ANSWERED) =>
  `curl -s --noproxy '*' ${limit} http://${address}:30080; echo $?`
const REFUSED = '7'
const HELLO = `hello ${RUNNER_ADDRESS}`

describe('with --internet', () => {
  let cloud: Awaited<ReturnType<typeof start>>
  let onMachine: (script: string) => Promise<string>
  beforeAll(async () => {
    cloud = await start('--internet')
    onMachine = await launch(cloud)
    await untilOutput(() => onMachine(fetchFrom('web.example')), HELLO)
  })
  afterAll(() => stop(cloud.launcher))

  test('a machine reaches the internet through Docker’s firewall, with segments that fit the path', async () => {
    expect(await onMachine(fetchFrom('web.example'))).toBe(HELLO)
    expect(Number(await onMachine(fetchFrom('web.example/mss')))).toBeLessThanOrEqual(PATH_MTU - 40)
  })

  test('the resolver is in the VPC, knows its names, and forwards others by the same transport', async () => {
    const addressOf = (name: string, options = '') =>
      onMachine(`RES_OPTIONS=${options} getent hosts ${name} | cut -d' ' -f1`)
    expect(await onMachine('cat /etc/resolv.conf')).toBe('nameserver 172.31.0.2')
    expect(await addressOf('web.example')).toBe('203.0.113.10')
    expect(await addressOf('web.example', 'use-vc')).toBe('203.0.113.11')
    expect(await addressOf('mirror.local-cloud.internal', 'use-vc')).toBe('169.254.169.250')
    expect(await addressOf('unknown.example')).toBe('')
  })

  test('private ranges, the platform’s addresses and the host itself are closed', async () => {
    for (const address of CLOSED_ADDRESSES) expect(await runner.run(fetchFrom(address))).toBe(HELLO)
    const all = CLOSED_ADDRESSES.map((address) => `(${fetchFrom(address, DROPPED)}) &`).join('\n')
    expect((await onMachine(`${all}\nwait`)).split('\n')).toEqual(CLOSED_ADDRESSES.map(() => 'closed'))
    // An open host would refuse the connection, which is curl's code 7.
    expect(await onMachine(`curl -s --noproxy '*' ${DROPPED} http://${RUNNER_ADDRESS}; echo $?`)).toBe('28')
  })

  test('the host reaches the machine, by a route for it alone', async () => {
    const address = await onMachine(ADDRESS)
    expect(await runner.run("ip route show root 172.16.0.0/12 | cut -d' ' -f1")).toBe(address)
    expect(await runner.run(knock(address))).toBe(REFUSED)
  })

  test('the host’s link takes packets as large as the machines send', async () => {
    const link = `$(ip -o route get ${await onMachine(ADDRESS)} | grep -oP 'dev \\K\\S+')`
    expect(await runner.run(`ip -o link show ${link}`)).toContain('mtu 9001')
  })

  test('outbound rules of security groups close it, and open single ports', async () => {
    const ec2 = new EC2Client(cloud.client)
    const GroupId = (await ec2.send(new DescribeSecurityGroupsCommand({}))).SecurityGroups?.[0]?.GroupId
    const all = { IpProtocol: '-1', IpRanges: [{ CidrIp: '0.0.0.0/0' }] }
    await ec2.send(new RevokeSecurityGroupEgressCommand({ GroupId, IpPermissions: [all] }))
    await untilOutput(() => onMachine(fetchFrom('web.example', DROPPED)), 'closed')
    const one = { ...all, IpProtocol: 'tcp', FromPort: 81, ToPort: 81 }
    await ec2.send(new AuthorizeSecurityGroupEgressCommand({ GroupId, IpPermissions: [one] }))
    await untilOutput(() => onMachine(fetchFrom('web.example:81')), HELLO)
    expect(await onMachine(fetchFrom('web.example', DROPPED))).toBe('closed')
    await ec2.send(new AuthorizeSecurityGroupEgressCommand({ GroupId, IpPermissions: [all] }))
    await untilOutput(() => onMachine(fetchFrom('web.example')), HELLO)
  })
})

test('two clouds share the host', async () => {
  const before = await runner.state()
  const first = await start('--internet')
  const onFirst = await launch(first)
  const routes = (verb: string) =>
    `ip route ${verb} 172.30.64.0/20 dev eth0; ip route ${verb} 172.28.0.0/15 dev eth0 table 52`
  await runner.run(routes('add'))
  const second = await start('--internet')

  await step('the second avoids the networks of the host and of the first', async () => {
    const onSecond = await launch(second)
    const address = await onSecond(ADDRESS)
    expect(address).toMatch(/^172\.27\./)
    expect(await runner.run(knock(address))).toBe(REFUSED)
    expect(await onFirst(knock(address, DROPPED))).toBe('28')
  })

  await step('the first keeps its way out when the second ends', async () => {
    await stop(second.launcher)
    expect(await onFirst(fetchFrom('web.example'))).toBe(HELLO)
  })

  await step('the last one restores the host', async () => {
    await runner.run(routes('delete'))
    await stop(first.launcher)
    expect(await runner.state()).toBe(before)
  })
})

test('clean restores the host after the cloud was killed with its cleanup process', async () => {
  const before = await runner.state()
  const { launcher } = await start('--internet')
  await runner.run(`kill -9 $(pgrep -P ${launcher.pid}) ${launcher.pid}`)
  await untilOutput(() => runner.run('ip -o link | grep -c rke2up || true'), '0')
  expect(await runner.state()).not.toBe(before)
  const clean = () => runner.run(`${process.execPath} ${program} clean --state ${directory} 2>&1`)
  // As when an open connection keeps the cloud's network namespace. No process has such a high number.
  await runner.run('ip link add rke2up9999999 type veth peer name other-end')
  expect(await clean()).toMatch(/firewall rules .* stay while its link rke2up9999999 exists.* clean/)
  await runner.run('ip link delete rke2up9999999')
  expect(await clean()).toBe('removed the firewall rules of a cloud that was killed')
  expect(await runner.state()).toBe(before)
})

describe('forwarding, which the host had off', () => {
  const forwarding = () => runner.run('cat /proc/sys/net/ipv4/conf/eth0/forwarding')
  const dropsRouted = () =>
    runner.run("nft list table ip rke2-local-cloud | grep -c 'oifname !=.* drop' || true")

  test.each([
    ['all interfaces, as Docker does', 'echo 1 >/proc/sys/net/ipv4/ip_forward'],
    ['a new interface, as a VPN may', 'echo 1 >/proc/sys/net/ipv4/conf/vpn/forwarding'],
  ])('is left to a program that turns it on for %s', async (_, turnOn) => {
    const { launcher } = await start('--internet')
    await runner.run('ip link add vpn type veth peer name vpn-end')
    expect(await dropsRouted()).toBe('1')
    await runner.run(turnOn)
    await untilOutput(dropsRouted, '0')
    await stop(launcher)
    expect(await forwarding()).toBe('1')
    await runner.run(
      'ip link delete vpn; cd /proc/sys/net/ipv4; echo 0 | tee ip_forward conf/eth0/forwarding',
    )
    expect(await runner.run('nft list tables; ls -A /run')).not.toContain('rke2')
  })
})

test('without --internet the host is not changed, and machines have no way out', async () => {
  const before = await runner.state()
  const cloud = await start()
  const onMachine = await launch(cloud)
  expect(await onMachine(fetchFrom('203.0.113.10', DROPPED))).toBe('closed')
  expect(await runner.state()).toBe(before)
  await stop(cloud.launcher)
})
