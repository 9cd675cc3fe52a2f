import { afterAll, beforeAll, expect, test } from '@jest/globals'
import { story } from '../../story.ts'
import { type Cloud, startCloud } from '../cloud.ts'
import { onNode } from '../run-command.ts'

// Writes files that an image may contain to a machine, before RKE2 starts.
const NODE = 'image-server-1'
const inputs = { 'cluster-name': 'image', ttl: '4h', servers: '1', agents: '0' }
const DROP_IN = '/etc/rancher/rke2/config.yaml.d/50-own.yaml'
const OLD_DATA = '/var/lib/rancher/rke2/server/db/etcd/member'

let cloud: Cloud
beforeAll(async () => {
  cloud = await startCloud()
  expect((await cloud.act('provision-nodes', inputs)).log).toContain('over SSM')
})
afterAll(() => cloud?.stop())

const step = story('a server starts only once the leftovers of its image are gone')

step('a setting of the image that contradicts the cluster’s is reported before RKE2 starts', async () => {
  await onNode(cloud, NODE, `mkdir -p $(dirname ${DROP_IN})`, `echo 'cni: canal' >${DROP_IN}`)
  const { log } = await cloud.act('bootstrap-first-server', inputs)
  expect(log).toContain(`${DROP_IN} sets cni: canal, and this cluster needs cilium`)
  expect(await onNode(cloud, NODE, 'systemctl is-active rke2-server || true')).toMatch(/inactive/)
  await onNode(cloud, NODE, `rm ${DROP_IN}`)
})

step('data of another node is reported at once', async () => {
  await onNode(cloud, NODE, `mkdir -p ${OLD_DATA}`)
  const { log } = await cloud.act('bootstrap-first-server', inputs)
  expect(log).toContain('RKE2 has data on this machine, but /etc/rancher/rke2/config.yaml has no node-ip')
  await onNode(cloud, NODE, `rm -r ${OLD_DATA}`)
})

step('without them the server starts, and systemd-networkd leaves Cilium’s routes alone', async () => {
  const { log } = await cloud.act('bootstrap-first-server', inputs)
  expect(log).toContain('API ready')
  expect(await onNode(cloud, NODE, 'cat /etc/systemd/networkd.conf.d/90-rke2-action.conf')).toContain(
    'ManageForeignRoutes=no',
  )
})

test('a server from an image with imported containers has them without an import', async () => {
  expect((await cloud.act('bake-image', { import: 'true' })).log).toContain('new clusters with RKE2')
  const baked = { ...inputs, 'cluster-name': 'baked' }
  expect((await cloud.act('provision-nodes', baked)).log).toContain('which has RKE2 installed')
  expect((await cloud.act('bootstrap-first-server', baked)).log).toContain('API ready')
  const state = await onNode(
    cloud,
    'baked-server-1',
    'ls /var/lib/rancher/rke2/agent/images',
    'journalctl -u rke2-server | grep -c "Imported .*images from" || true',
  )
  expect(state.trim()).toBe('rke2-images-imported.txt\n0')
})
