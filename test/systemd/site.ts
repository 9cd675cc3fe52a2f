import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { createInterface } from 'node:readline'
import { DISK_BASE, environmentOf, parseReady } from '../../local-cloud/client.ts'
import { planCgroups } from '../../local-cloud/src/machines/cgroup-plan.ts'
import { createMachineCgroups, removeMachineCgroups } from '../../local-cloud/src/machines/cgroups.ts'
import { API_ADDRESS } from '../../local-cloud/src/machines/firewall.ts'
import { dist } from '../e2e/cloud.ts'
import { startJob } from '../e2e/job.ts'
import { type LocalRunner, startLocalRunner } from '../e2e/local-runner.ts'
import { BRIDGE, bootMachine, GATEWAY, type Machine } from './machine.ts'

/** Only its AWS is used: the machines register with it as the user's own. With the releases, it calls no result simulated. */
async function startCloud({ enter: [program, ...enter] }: LocalRunner, releases: string) {
  const start = [process.execPath, join(dist, 'local-cloud/index.js'), 'start', '--stop-with-stdin']
  const child = spawn(program, [...enter, ...start, '--rke2', releases], {
    stdio: ['pipe', 'pipe', 'inherit'],
  })
  const ended = once(child, 'exit')
  const [line] = await Promise.race([once(createInterface({ input: child.stdout }), 'line'), ended])
  const ready = parseReady(String(line))
  if (!ready) throw new Error('the local cloud did not start')
  return { ready, stop: () => Promise.all([child.stdin.end(), ended]) }
}

/** The machines reach each other, AWS's APIs and the mirror, and nothing else. */
const networkOf = (endpoint: URL, mirror: URL) => `set -e
ip link add ${BRIDGE} address 02:00:00:00:4d:01 type bridge
ip address add ${GATEWAY}/24 dev ${BRIDGE}
ip link set ${BRIDGE} up
echo 1 >/proc/sys/net/ipv4/conf/${BRIDGE}/route_localnet
iptables -A FORWARD -i ${BRIDGE} -o ${BRIDGE} -j ACCEPT
iptables -t nat -A PREROUTING -d ${API_ADDRESS} -p tcp --dport 80 -j DNAT --to ${endpoint.host}
for chain in PREROUTING OUTPUT; do iptables -t nat -A $chain -d ${GATEWAY} -p tcp --dport ${mirror.port} -j DNAT --to ${mirror.host}; done`

async function createCgroups(name: string) {
  const own = (file: string) => readFileSync(`/proc/self/${file}`, 'utf8')
  const parents = planCgroups(own('mountinfo'), own('cgroup'), name).map((one) => ({
    ...one,
    directory: dirname(one.directory),
  }))
  const cgroups = await createMachineCgroups(parents, name)
  // On v2, a group has only the controllers that its parent passes on.
  for (const { directory } of [...parents, ...cgroups].filter(({ mount }) => !mount)) {
    const controllers = readFileSync(join(directory, 'cgroup.controllers'), 'utf8')
    writeFileSync(join(directory, 'cgroup.subtree_control'), controllers.replaceAll(/\w+/g, '+$&'))
  }
  return cgroups
}

export type Site = Awaited<ReturnType<typeof startSite>>

/** A runner, a local cloud and a network for machines, in namespaces that don't reach this machine's network. */
export async function startSite(releases: string) {
  const directory = mkdtempSync(join(DISK_BASE, 'rke2-action-systemd-'))
  const runner = await startLocalRunner(releases)
  const cloud = await startCloud(runner, releases)
  const { endpoint, region, accessKeyId, secretAccessKey } = cloud.ready
  const mirror = new URL(runner.mirror)
  await runner.run(networkOf(new URL(endpoint), mirror))
  const cgroups = await createCgroups(`rke2-action-systemd-${process.pid}`)
  const job = startJob({ ...runner.env, ...environmentOf(cloud.ready) }, runner.enter)
  const machines: Promise<Machine>[] = []
  return {
    job,
    release: { 'artifact-url': `http://${GATEWAY}:${mirror.port}`, 'rke2-version': runner.versions[0] ?? '' },
    boot(name: string) {
      const address = GATEWAY.replace(/\d+$/, String(11 + machines.length))
      const machine = bootMachine({
        name,
        address,
        root: join(directory, name),
        enter: runner.enter,
        cgroups,
        region,
      })
      machines.push(machine)
      return machine
    },
    /** Calls Systems Manager, as its user would. */
    async ssm(operation: string, input: object) {
      const login = ['--aws-sigv4', `aws:amz:${region}:ssm`, '--user', `${accessKeyId}:${secretAccessKey}`]
      const headers = [
        '-H',
        `X-Amz-Target: AmazonSSM.${operation}`,
        '-H',
        'Content-Type: application/x-amz-json-1.1',
      ]
      const body = ['-d', JSON.stringify(input)]
      return JSON.parse(
        await job.run('curl', '-sS', '--fail-with-body', ...login, ...headers, ...body, endpoint),
      )
    },
    async stop() {
      await Promise.allSettled(machines.map(async (machine) => (await machine).cutPower()))
      await cloud.stop()
      runner.stop()
      await removeMachineCgroups(cgroups)
      for (const path of [directory, job.directory]) rmSync(path, { recursive: true })
    },
  }
}
