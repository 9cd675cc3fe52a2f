import { readFileSync } from 'node:fs'
import { expect, test } from '@jest/globals'
import { type LiveCluster, withLiveCluster } from '../../../bench/live-cluster.ts'
import { deployShop, SHOP_URL } from '../../../bench/shop.ts'
import { dist } from '../cloud.ts'

const [OLD, NEW] = ['v1.35.10+rke2r1', 'v1.36.6+rke2r1']

const logOf = async ({ run }: LiveCluster, ...call: Parameters<LiveCluster['run']>) =>
  (await run(...call)).lines.join('\n')

async function loseAReplica(cluster: LiveCluster) {
  const inputs = { checks: 'etcd', drills: 'lose-agent', probe: SHOP_URL, 'max-failed-probes': 0 }
  expect((await cluster.start('verify-ha', inputs).ended).code).toBe(1)
  expect(cluster.report().findings.at(-1)?.detail).toMatch(/probes failed: \d+ of .*, above the limit of 0/)
}

/** A drill ends when its node is Ready. The node's pods may start later, and their status may be from before the power loss. */
async function awaitShop({ kubectl, shell }: LiveCluster) {
  const address = (await kubectl('get service shop -o jsonpath={.spec.clusterIP}')).trim()
  const requests = `seq 20 | xargs -I @ sh -c 'curl -fs -m 1 http://${address}/healthz || exit 255'`
  for (const node of ['bench-server-1', 'bench-agent-1'])
    await shell(node, `for _ in $(seq 30); do ${requests} && exit; sleep 1; done`, 'exit 1')
  await kubectl('rollout status deployment/shop --timeout=60s')
}

async function killScaleInItsDrain(cluster: LiveCluster) {
  const budget = (least: number) =>
    cluster.kubectl(`patch pdb shop --type=merge -p '{"spec":{"minAvailable":${least}}}'`)
  await budget(2)
  const { child, ended } = cluster.start('scale', { agents: 1, confirm: 'bench' })
  await cluster.kubectl(`wait node/bench-agent-2 --for='jsonpath={.spec.unschedulable}=true' --timeout=90s`)
  child.kill('SIGKILL')
  await ended
  expect(await logOf(cluster, 'cluster', { checks: 'etcd' })).toContain('uncordoned bench-agent-2')
  await budget(1)
}

async function shrinkUnnoticed(cluster: LiveCluster) {
  expect(await logOf(cluster, 'plan', { agents: 1, 'rke2-version': NEW })).toMatch(
    /Plan for up:.*remove bench-agent-2.*download RKE2/s,
  )
  const { code } = await cluster.start('scale', { agents: 1, probe: SHOP_URL, 'max-failed-probes': 0 }).ended
  const log = readFileSync(cluster.report().findings[0]?.requestLog ?? '', 'utf8')
  expect(log.split('\n').filter((line) => /,probe,(?!ok)/.test(line))).toEqual([])
  expect(code).toBe(0)
  for (const line of ['server-1,write,ok', 'server-1,probe,ok', 'agent-1,probe,ok'])
    expect(log).toContain(line)
}

async function upgradeByHand(cluster: LiveCluster) {
  const url = `${cluster.artifactUrl}/${encodeURIComponent(NEW)}`
  const arch = process.arch === 'x64' ? 'amd64' : process.arch
  await cluster.shell(
    'bench-server-1',
    `curl -fs ${url}/rke2.linux-${arch}.tar.gz | tar -xz -C /usr/local`,
    `curl -fs ${url}/rke2-images-core.linux-${arch}.tar.zst >/var/lib/rancher/rke2/agent/images/0.tar.zst`,
    'systemctl restart rke2-server',
  )
  await cluster.terminate('bench-agent-1')
  await cluster.run('cluster', { checks: 'etcd, nodes' })
  expect(await cluster.kubectl('get node bench-agent-1')).toContain(NEW)
  expect(cluster.report().rke2Version).toBe(NEW)
}

test(
  'an application notices a lost agent, but not one that is removed; up follows a killed scale and an upgrade by hand',
  () =>
    withLiveCluster(
      { dist, inputs: { servers: 1, agents: 2, balancer: 'none', 'rke2-version': OLD } },
      async (cluster) => {
        await deployShop(cluster)
        await killScaleInItsDrain(cluster)
        await loseAReplica(cluster)
        await awaitShop(cluster)
        await shrinkUnnoticed(cluster)
        await upgradeByHand(cluster)
      },
    ),
  480_000,
)

test('an agent starts again while the server that it has joined through is gone', () =>
  withLiveCluster({ dist, inputs: { servers: 3, agents: 1 } }, async (cluster) => {
    const known = '/var/lib/rancher/rke2/agent/etc/rke2-agent-load-balancer.json'
    await cluster.shell(
      'bench-agent-1',
      `for _ in $(seq 30); do [ "$(grep -os :9345 ${known} | wc -l)" = 4 ] && break; sleep 1; done`,
    )
    await cluster.terminate('bench-server-1')
    const state = await cluster.shell(
      'bench-agent-1',
      'timeout 40 systemctl restart rke2-agent || true',
      'systemctl is-active rke2-agent || true',
    )
    expect(state.trim()).toBe('active')
  }))

test('an agent whose Node was deleted gets another range for pods, and its pods are reached there', () =>
  withLiveCluster({ dist, inputs: { servers: 1, agents: 1, balancer: 'none' } }, async (cluster) => {
    const range = () => cluster.kubectl('get node bench-agent-1 -o jsonpath={.spec.podCIDR}')
    const before = await range()
    await cluster.deleteNode('bench-agent-1')
    await cluster.run('cluster', { checks: 'cilium, connectivity', 'settle-time': '20s' })
    expect(await range()).not.toBe(before)
  }))

test(
  'after an upgrade, up repairs a deleted Node and reinstalled machines with the new version; then the loss of the leader loses no write',
  () =>
    withLiveCluster({ dist, inputs: { servers: 3, agents: 1, 'rke2-version': OLD } }, async (cluster) => {
      const inputs = { checks: 'etcd, nodes', timeout: '2m' }
      await cluster.run('upgrade', { ...inputs, 'rke2-version': NEW })
      await cluster.reinstall('bench-agent-1')
      await cluster.deleteNode('bench-server-1')
      expect(await logOf(cluster, 'cluster', inputs)).toContain('bench-server-1 was removed from etcd')
      expect(await cluster.kubectl('get nodes')).not.toContain(OLD)
      await cluster.reinstall('bench-server-2')
      await cluster.run('cluster', { ...inputs, drills: 'lose-leader' })
      expect(cluster.report().findings.at(-1)?.figures).toContainEqual({
        name: 'accepted writes lost',
        value: 0,
        unit: 'count',
      })
    }),
  480_000,
)
