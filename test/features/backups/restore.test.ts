import { expect, test } from '@jest/globals'
import { reachesInternet } from '../../../local-cloud/src/simulated-aws/world/egress.ts'
import { restoreSnapshot } from '../../../src/features/backups/restore-scripts.ts'
import { upPlanner } from '../../../src/operations/plan-start.ts'
import { runStart } from '../../../src/operations/run-start.ts'
import { checkUnfinished } from '../../../src/phases/unfinished.ts'
import { readSecret } from '../../../src/platform/aws/parameters.ts'
import { describeError } from '../../../src/runtime/errors.ts'
import { inheritedFromBackup } from '../../../src/settings/resolve/restored-settings.ts'
import { parseSettings } from '../../../src/settings/stored/kept-settings.ts'
import { observedNothing } from '../../settings/observed.ts'
import { fakeCluster } from '../../simulator/fake-cluster.ts'
import { scriptFailure } from '../../simulator/nodes/script.ts'
import { FOREIGN, SNAPSHOT, withSnapshot } from './fake-restore.ts'
import { rke2Snapshot, snapshotOf } from './made-snapshot.ts'

test('what can’t be restored is refused with its reason, and nothing is created', async () => {
  const cluster = await fakeCluster()
  const bucket = await withSnapshot(cluster)
  await bucket.put('other', rke2Snapshot('other'))
  await bucket.put('expired', rke2Snapshot('example', { expired: true }))
  await bucket.put('kubeadm', snapshotOf({ '/registry/minions/a': 'v1.35.0' }))
  const refusal = (more: object) =>
    cluster.restoreRun({ ...FOREIGN, ...more }).then(() => 'accepted', describeError)
  cluster.world.faults.inject({ name: 'throttle:GetObject', count: 1 })
  cluster.world.faults.inject({ name: 'lose-answer:ListObjectsV2', count: 1 })
  for (const [more, reason] of [
    [{}, /accepted/],
    [{ 'restore-from': 's3://typo' }, /NoSuchBucket.*aws s3 mb/s],
    [{ 'restore-from': 's3://acme' }, /folder of one cluster: s3:\/\/acme\/prod/],
    [{ 'restore-from': 'nowhere.db' }, /no such file/],
    [{ 'restore-from': 's3://acme/other' }, /token does not match/],
    [{ 'restore-from': 's3://acme/expired' }, /ServerCA expired on 2020-01-01/],
    [{ 'restore-from': 's3://acme/kubeadm' }, /not from an RKE2 cluster/],
    [{ 'restore-from': undefined }, /no effect without restore-from/],
    [{ 'restore-token-file': undefined }, /Set restore-token-file/],
    [
      { 'rke2-version': 'v1.34', 'service-cidr': '10.9.0.0/16', 'restore-max-age': 60 },
      /v1.35.4.*10.43.0.0.*days old/s,
    ],
    [{ from: 'base' }, /can’t be combined with from/],
    [{ agents: 2 }, /agents: a restored cluster is isolated/],
    [{ isolate: false }, /only an isolated restore is possible/],
  ] as const)
    expect(await refusal(more)).toMatch(reason)
  cluster.world.faults.inject({ name: 'refuse:GetObject/InvalidObjectState', count: 1 })
  expect(await refusal({})).toMatch(/archived/)
  expect([...cluster.calls.keys()].filter((name) => !/^(Get|Describe|List)/.test(name))).toEqual([])
})

test('a restore closes the network first, and after a failure only continues with its own snapshot', async () => {
  const cluster = await fakeCluster()
  const { world } = cluster
  const bucket = await withSnapshot(cluster)
  cluster.scripts['restore-snapshot'] = () => {
    throw scriptFailure(
      `internet: ${[...world.instances.values()].map((one) => reachesInternet(world, one))}`,
    )
  }
  const { context, restore } = await cluster.restoreRun({ ...FOREIGN, servers: 1, balancer: 'none' })
  await expect(runStart(context, { action: 'provision-nodes', restore })).rejects.toFailWith(
    'node-failed',
    /internet: false$/m,
  )
  expect(await readSecret(context.aws.ssm, '/rke2-action/pr-42/token')).toBe('example')

  await bucket.put('prod/etcd-snapshot-n1-1700000001', 'newer')
  expect((await cluster.restoreRun(FOREIGN)).restore?.snapshot.place).toBe(`s3://acme/${SNAPSHOT}`)
  await expect(cluster.restoreRun({ ...FOREIGN, 'restore-from': 's3://acme/pro' })).rejects.toFailWith(
    'cluster-exists',
  )
  const next = await cluster.nextRun()
  await expect(Promise.try(checkUnfinished, upPlanner, next, { chosen: {}, names: [] })).rejects.toFailWith(
    'unfinished-work',
    'restore',
  )
})

test('a restored cluster has the settings of the original, but not RKE2’s own bucket', () => {
  const settings = JSON.stringify({
    agents: 5,
    'backup-to': 's3://acme',
    'rke2-server-config': { debug: true, 'etcd-s3': true, 'etcd-s3-bucket': 'acme' },
  })
  const of = (isolate: boolean) =>
    inheritedFromBackup(
      { chosen: { isolate }, restore: { original: { settings: parseSettings(settings) } } },
      observedNothing(),
    )
  expect([of(true)['agents'], of(false)['agents'], of(false)['backup-to']]).toEqual([0, 5, 's3://acme'])
  expect(of(false)['rke2-server-config']).toEqual({ debug: true })
})

test('the script of a restore gets every setting that its parts require', () => {
  const node = { instanceId: 'i-1', name: 's1', privateIp: '10.0.0.1' }
  const options = { node, config: '', tokenParameter: 't', sha256: 'a' }
  const { body, settings } = restoreSnapshot(options)
  const required = body.match(/(?<=^: .*\$\{)\w+(?=:?\?)/gm) ?? []
  expect(required.filter((name) => !(name in settings))).toEqual(['AWS_SSM_INSTANCE_ID'])
})
