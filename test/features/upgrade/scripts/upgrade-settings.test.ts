import { createHash } from 'node:crypto'
import { mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, test } from '@jest/globals'
import {
  chartSettings,
  checkSettings,
  downloadRke2,
  upgradeRke2,
} from '../../../../src/features/upgrade/upgrade-scripts.ts'
import { FAKE_SYSTEMCTL } from '../../../platform/nodes/scripts/machine.ts'
import { createServer } from '../../../platform/nodes/scripts/serving-machine.ts'

const VERSION = 'v1.36.6+rke2r1'
const arch = process.arch === 'arm64' ? 'arm64' : 'amd64'
const CONFIG = '/etc/rancher/rke2/config.yaml'
const ARTIFACTS = `/var/lib/rke2-action/artifacts/${VERSION}`

/** A machine that has downloaded the version. */
function createNode(files: Record<string, string>, fakes: Record<string, string> = {}) {
  const machine = createServer({ systemctl: FAKE_SYSTEMCTL, ...fakes })
  machine.writeState('state', 'active\n')
  const all = { '/var/lib/rke2-action/installed': VERSION, [`${ARTIFACTS}/complete`]: '', ...files }
  for (const [path, text] of Object.entries(all)) {
    mkdirSync(dirname(machine.disk(path)), { recursive: true })
    writeFileSync(machine.disk(path), text)
  }
  return { ...machine, release: { version: VERSION, artifactsUrl: `file://${machine.home}` } }
}

test('a key that adds to a list is written after that list', () => {
  const node = createNode({ [CONFIG]: 'node-name: a\ndisable:\n  - rke2-metrics-server\n' })
  const added = 'disable+:\n  - rke2-security-responder\n'
  const change = { keys: ['disable+', 'debug'], config: `${added}debug: true\n` }
  expect(node.run(upgradeRke2('rke2-server', { ...node.release, order: '1', ...change })).code).toBe(0)
  expect(node.read(CONFIG)).toBe(`debug: true\nnode-name: a\ndisable:\n  - rke2-metrics-server\n${added}`)
})

test('a server is prepared for profile: cis before its restart, and etcd’s files get their new owner', () => {
  const logged = (name: string) => [name, `echo "${name} $*" >>"$FAKE/calls"`]
  const node = createNode(
    {
      [CONFIG]: 'node-name: a\n',
      '/usr/local/share/rke2/rke2-cis-sysctl.conf': 'kernel.panic=10\n',
      '/var/lib/rancher/rke2/server/db/etcd/member/snap/db': '',
    },
    Object.fromEntries(['sysctl', 'groupadd', 'useradd', 'chown'].map(logged)),
  )
  const change = { keys: ['profile'], config: 'profile: cis\n' }
  expect(node.run(upgradeRke2('rke2-server', { ...node.release, order: '1', ...change })).code).toBe(0)
  expect(node.calls()).toMatch(/sysctl -w kernel.panic=10\n.*useradd .* etcd\n.*systemctl restart/s)
  node.enter(['timeout', '60', 'sh', '-c', 'until grep -q ^chown "$FAKE/calls"; do sleep 0.1; done'])
  expect(node.calls()).toContain('chown -R etcd:etcd /var/lib/rancher/rke2/server/db/etcd\n')
})

test('a machine that can’t be prepared keeps its settings, and does not restart', () => {
  const sysctls = { '/usr/local/share/rke2/rke2-cis-sysctl.conf': 'kernel.panic=10\n' }
  const node = createNode({ [CONFIG]: 'node-name: a\n', ...sysctls }, { sysctl: 'exit 1' })
  const change = { keys: ['profile'], config: 'profile: cis\n' }
  expect(node.run(upgradeRke2('rke2-agent', { ...node.release, order: '1', ...change })).code).toBe(1)
  expect(node.read(CONFIG)).toBe('node-name: a\n')
  expect(node.calls()).not.toContain('restart')
})

test('a file that would override a new setting is named, and other files are not', () => {
  const file = `${CONFIG}.d/50.yaml`
  const { run } = createNode({ [file]: 'debug: false\ntoken: "by hand"\nkubelet-arg+: [v=2]\n' })
  expect(run(checkSettings('debug: true\nkubelet-arg:\n  - v=4\n')).answer).toEqual({
    faults: [`${file} sets debug: false, and this cluster needs true`],
  })
  expect(run(checkSettings('selinux: true\n')).answer).toEqual({ faults: [] })
})

test.each([
  [{ 'rke2-ingress-nginx': {} }, { ingress: 'ingress-nginx' }],
  [
    {
      'rke2-coredns': { 'global.clusterDNS': '10.43.0.10', 'global.clusterDomain': 'shop.local' },
      'rke2-ingress-nginx': { 'global.systemDefaultIngressClass': 'traefik' },
      'rke2-traefik': { 'global.systemDefaultIngressClass': 'traefik' },
    },
    { ingress: 'traefik', 'cluster-dns': '10.43.0.10', 'cluster-domain': 'shop.local' },
  ],
  [{ shop: { 'global.clusterDomain': 'other' } }, { ingress: '' }],
])('what the charts of a cluster were installed with: %#', (charts, answer) => {
  const node = createNode({}, { kubectl: 'cat "$FAKE/charts"' })
  const items = Object.entries(charts).map(([name, set]) => ({ metadata: { name }, spec: { set } }))
  node.writeState('charts', JSON.stringify({ items }))
  expect(chartSettings().answer.parse(node.run(chartSettings()).answer)).toEqual(answer)
})

test('the images of ingress-nginx are imported before Cilium’s, and a mirror may lack them', () => {
  const archive = (name: string) => `rke2-images-${name}.linux-${arch}.tar.zst`
  const nginx = archive('ingress-nginx')
  const node = createNode(
    {
      '/var/lib/rke2-action/installed': 'v1.35.4+rke2r1',
      [`${ARTIFACTS}/sha256sum.txt`]: `${createHash('sha256').update('nginx').digest('hex')}  ${nginx}\n`,
      [`${ARTIFACTS}/${archive('core')}`]: '',
      [`${ARTIFACTS}/${archive('cilium')}`]: '',
    },
    { ctr: 'exit 1' },
  )
  const script = downloadRke2({ ...node.release, withNginx: true })
  const laid = () =>
    readdirSync(node.disk('/var/lib/rancher/rke2/agent/images')).filter((name) => /zst$/.test(name))
  expect(node.run(script).answer).toEqual({ version: VERSION, lacksNginx: true })
  expect(laid()).toHaveLength(2)
  node.writeState(nginx, 'nginx')
  expect(node.run(script).answer).toEqual({ version: VERSION })
  expect(laid()[1]).toBe(`1-${VERSION}-${nginx}`)
  rmSync(join(node.home, nginx))
  expect(node.run(script).answer).toEqual({ version: VERSION })
})
