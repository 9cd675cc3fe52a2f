import assert from 'node:assert/strict'
import { join } from 'node:path'
import { TerminateInstancesCommand } from '@aws-sdk/client-ec2'
import { COPIES } from '../src/features/recover/recovery-plan.ts'
import { quote } from '../src/runtime/quote.ts'
import { ec2, machines, onNode } from '../test/e2e/run-command.ts'
import { accountOf, type BenchCloud } from './bench-cloud.ts'
import { onCloud } from './bench-cluster.ts'
import { lastLines, runAction, startAction } from './measure-action.ts'
import client from './recover-client.py'

interface Filled {
  readonly cloud: BenchCloud
  /** Of the action. */
  readonly file: string
  readonly objects: number
  readonly hash: string
}

const SERVERS = ['bench-server-1', 'bench-server-2', 'bench-server-3'] as const
const INPUTS = { 'cluster-name': 'bench', confirm: 'bench', profile: 'quick', timeout: '3m' }
const CLIENT = `python3 -c ${quote(client)}`

const on = (cloud: BenchCloud, server: string, ...script: string[]) =>
  onNode(accountOf(cloud), server, 'set -e', ...script)

/** Runs a command on a server in the background. */
const detach = (cloud: BenchCloud, server: string, command: string) =>
  on(
    cloud,
    server,
    `printf %s ${quote(command)} >/run/bench.sh`,
    'systemd-run --collect --unit=bench bash /run/bench.sh',
  )

/** Runs `work` with three servers that have this many ConfigMaps. */
export const withFilledCluster = (dist: string, objects: number, work: (cluster: Filled) => Promise<void>) =>
  onCloud(dist, [], async ({ act }, cloud) => {
    await act('cluster', {
      ...cloud.inputs,
      ttl: '4h',
      servers: 3,
      agents: 0,
      checks: 'etcd',
      'api-access': 'none',
    })
    const hash = await on(cloud, SERVERS[0], `${CLIENT} fill ${objects}`, `${CLIENT} hash`)
    await work({ cloud, file: join(dist, 'recover/index.js'), objects, hash })
  })

/** Terminates two servers, each time others. @returns the third */
async function loseMajority(cloud: BenchCloud, round: number): Promise<string> {
  const survivor = `bench-server-${3 - (round % 3)}`
  const { [survivor]: _, ...lost } = await machines(accountOf(cloud))
  await ec2(accountOf(cloud)).send(new TerminateInstancesCommand({ InstanceIds: Object.values(lost) }))
  await on(cloud, survivor, `while curl -sm 1 127.0.0.1:2381/health | grep -q true; do sleep 0.1; done`)
  return survivor
}

/** Every server has every object as it was, and so has every copy, which etcdctl finds intact. */
async function assertNothingLost({ cloud, hash, objects }: Filled, survivor: string): Promise<void> {
  for (const server of SERVERS) assert.equal(await on(cloud, server, `${CLIENT} hash`), hash)
  await on(
    cloud,
    survivor,
    `for file in ${COPIES}*/etcd/member/snap/db; do`,
    '/opt/local-cloud/etcdctl snapshot status $file',
    `[ "$(grep -aoE 'default/object-[0-9]{6}' $file | sort -u | wc -l)" = ${objects} ]`,
    'done',
  )
}

/** Seconds from the loss, while a client on the survivor tries four writes a second. */
export async function timeRecovery(cluster: Filled, round: number) {
  const { cloud, file } = cluster
  const lost = Date.now() / 1000
  const survivor = await loseMajority(cloud, round)
  await detach(cloud, survivor, `exec ${CLIENT} write`)
  await runAction(file, cloud, INPUTS)
  const verified = Date.now() / 1000 - lost
  // The first write of each series that succeeded.
  const starts = `awk '$1 == "ok" && last != "ok" { print $2 } { last = $1 } END { exit last != "ok" }' /run/writes`
  const times = (await on(cloud, survivor, 'systemctl stop bench', starts)).trim().split('\n')
  await assertNothingLost(cluster, survivor)
  return { first: Number(times[0]) - lost, all: Number(times.at(-1)) - lost, verified }
}

/** SIGKILL for the action, shortly after a line of its log; or for its script on the server, when a condition holds there. */
type Kill = { readonly name: string } & (
  | { readonly line: RegExp }
  | { readonly when: string; readonly leavesChildren?: true }
)

const RESETTING = '[ -e /var/lib/rke2-action/resetting ]'
const RESET_ETCD = `${RESETTING} && : </dev/tcp/127.0.0.1/2380`

export const KILLS: readonly Kill[] = [
  { name: 'action, asking', line: /checking the data on every server/ },
  { name: 'action, copying', line: /stopping RKE2/ },
  { name: 'action, resetting', line: /becomes the only member/ },
  { name: 'action, starting the server', line: /start-server/ },
  { name: 'action, deleting Nodes', line: /accepts writes$/m },
  { name: 'action, launching', line: /server-\d in eu-west/ },
  { name: 'action, joining', line: /join through/ },
  { name: 'action, with two voters', line: /is a voter/ },
  { name: 'action, verifying', line: /Cilium runs on/ },
  {
    name: 'script, stopping',
    when: '[ ! -L /etc/systemd/system/multi-user.target.wants/rke2-server.service ]',
  },
  { name: 'script, copying', when: `compgen -G '${COPIES}*.part'` },
  { name: 'script, before the reset', when: RESETTING },
  { name: 'script, RKE2 and etcd, in the reset', when: RESET_ETCD },
  { name: 'script alone, in the reset', when: RESET_ETCD, leavesChildren: true },
  {
    name: 'script, after the reset',
    when: `${RESETTING} && grep -q 'has been reset' /var/lib/rke2-action/reset.log`,
  },
]

/** The log on the server has the process id of each script. */
const killScript = ({ when, leavesChildren }: Extract<Kill, { when: string }>) => `
until ${when}; do sleep 0.01; done >/dev/null 2>&1
tree() { kill -STOP $1; echo $1; for child in $(pgrep -P $1); do tree $child; done; }
script=$(awk '$2 ~ /^(copy-data|reset-members)$/ { pid = $3 } END { print pid }' /var/log/rke2-action.log)
kill -KILL $(${leavesChildren ? 'echo' : 'tree'} $script)`

// So that the command which the line announces is on its way.
const KILL_AFTER_MS = 200

/** @throws Error unless the recovery is killed, and one more run ends with a verified cluster that has all data */
export async function interruptRecovery(cluster: Filled, kill: Kill): Promise<void> {
  const { cloud, file } = cluster
  const survivor = await loseMajority(cloud, KILLS.indexOf(kill))
  if ('when' in kill) await detach(cloud, survivor, killScript(kill))
  const { child, ended } = startAction(file, cloud, INPUTS)
  child.stdout?.on('data', (text) => {
    if ('line' in kill && kill.line.test(String(text))) setTimeout(() => child.kill('SIGKILL'), KILL_AFTER_MS)
  })
  const killed = await ended
  const wasKilled = 'line' in kill ? killed.code === null : lastLines(killed).includes(': killed')
  await runAction(file, cloud, INPUTS)
  await assertNothingLost(cluster, survivor)
  assert.ok(wasKilled, `it was not killed:\n${lastLines(killed)}`)
}
