import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { expect, test } from '@jest/globals'
import { commands } from '../../src/entry/cli/commands.ts'
import { dockerFiles, imageOf, writeArchive } from '../features/container-images/make-archive.ts'
import { invited, KEY, SIZE } from '../features/own-machines/invited.ts'

/** They take no cluster. */
const OF_NO_CLUSTER = ['bake-image', 'local', 'setup']

test.each([
  ['datacenter', '--balancer-address 192.168.10.5', ['balancer-1', 'balancer-2']],
  ['edge', `--tailscale-key ${KEY}`, []],
])('every command works with topology: %s, or says why not', async (topology, setting, balancers) => {
  const options = `--topology ${topology} ${setting} --servers 3 --agents 1`
  const site = await invited(options.replace(/--balancer-address \S+ /, ''), [
    'server-1',
    'server-2',
    'server-3',
    'agent-1',
    ...balancers,
  ])
  const { directory, names, world } = site
  const tried = ['invite']
  const ok = async (line: string) => {
    tried.push(line.split(' ')[0])
    return (await site.ok(line)).text
  }
  const archive = writeArchive(join(directory, 'shop.tar'), dockerFiles({ 'shop:pr': imageOf(['shop']) }))

  const refused = (line: string, ...expected) => {
    tried.push(line.split(' ')[0])
    return site.refused(line, ...expected)
  }
  await ok(`up site ${options} --ttl 2d --rke2-version v1.35`)
  await refused('plan site', 'plan-unsupported')
  await ok(`verify site --report-path ${directory}/report.json`)
  await ok(`report ${directory}/report.json`)
  expect(await ok('list')).toMatch(new RegExp(`site +${topology} .* running`))
  await ok('kubeconfig site -- true')
  await ok(`logs site`)
  site.account.scripts['exec'] ??= () => ({
    parts: 1,
    part: gzipSync('{"ending":"exited","code":0}').toString('base64'),
    end: true,
  })
  await ok('exec site --on all -- true')
  expect(await ok(`load site ${archive}`)).toContain('is on 4 nodes')
  await ok('backup site --backup-to s3://acme')
  await ok('upgrade site --rke2-version v1.36')
  await refused('save site --as shop', 'cluster-not-savable', 'own machines')

  await ok('invite site --agents 2')
  await site.joinOwn('agent-2')
  await ok('scale site --agents 2')
  await ok('scale site --agents 1')
  await ok('verify site')
  await site.lose('server-2', 'server-3')
  for (const { instanceId } of site.machines().filter(({ state }) => state !== 'running'))
    await site.call('ssm', 'DeregisterManagedInstance', { InstanceId: instanceId })
  const waited = await site.run('recover site --confirm site --timeout 1m')
  expect(waited.text).toMatch(/server-1 accepts writes[\s\S]*invite site --servers 3 --agents 1/)
  await ok('invite site --servers 3 --agents 1')
  for (const hostname of ['server-4', 'server-5']) await site.joinOwn(hostname)
  await ok('recover site --confirm site')
  expect(names().sort()).toEqual(['agent-1', 'server-1', 'server-4', 'server-5'])
  expect(await ok('sweep')).toContain('site stays')
  await ok('down site')
  const reachable = Object.values(site.account.fleet.machines).filter(({ isOn }) => isOn)
  expect([world.registrations.size, reachable.filter(({ disk }) => disk.installed)]).toEqual([0, []])

  await ok(`invite site --topology ${topology} ${SIZE} ${topology === 'edge' ? setting : ''}`)
  for (const hostname of ['server-1', ...balancers]) await site.joinOwn(hostname)
  await ok(`up site --topology ${topology} ${setting} ${SIZE} --restore-from s3://acme/site --isolate=false`)
  expect(new Set([...tried, ...OF_NO_CLUSTER])).toEqual(new Set(commands.map(({ name }) => name)))
})
