import { equal } from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { SIX } from '../../test/simulator/process/run-job.ts'
import { type Act, CLUSTER } from './act.ts'

export interface Releases {
  first: string
  /** The cluster is upgraded to it, unless it is the first. */
  last: string
  /** Inputs that say where they are. */
  source: Record<string, string>
}

/** As little as two cores can run beside the control planes. */
const SIZE = { servers: 3, agents: 1, hubble: false, 'rke2-config': 'ingress-controller: none' }
const MAX_PODS = '99'

/** Leaves the API server's certificate 30 days, so that a restart has to renew it. */
const SHORTEN_CERTIFICATE = `cd /var/lib/rancher/rke2/server/tls
short=$(openssl x509 -x509toreq -in serving-kube-apiserver.crt -key serving-kube-apiserver.key -copy_extensions copy |
  openssl x509 -req -CA server-ca.crt -CAkey server-ca.key -set_serial 1 -days 30 -copy_extensions copy)
printf '%s\\n' "$short" | cat - server-ca.crt >serving-kube-apiserver.crt`
const SERVES_A_LONG_CERTIFICATE = `served=$(openssl s_client -connect 127.0.0.1:6443 </dev/null 2>/dev/null || true)
openssl x509 -noout -checkend $((300 * 86400)) <<<"$served"`

/** After a restart, RKE2's log must not show that it has imported an archive of images again. */
const HAS_SKIPPED_ARCHIVES = `journalctl -u rke2-server -u rke2-agent | awk '
  /Starting rke2/ { imports = "" }
  /Importing images from .*[.]tar/ { imports = imports $0 "\\n" }
  END { printf "%s", imports; exit imports != "" }'`

/** An application with a Secret, which is in etcd, and a volume, which is on the first agent. */
function shopIn({ kubectl }: Act) {
  const onVolume = randomUUID()
  let inSecret = onVolume
  const inPod = (...words: string[]) => kubectl('exec', 'deployment/shop', '--', ...words)
  const awaitRollout = () => kubectl('rollout', 'status', 'deployment/shop', '--timeout=230s')
  return {
    async install() {
      await kubectl('create', 'secret', 'generic', 'shop', `--from-literal=value=${inSecret}`)
      await kubectl('apply', '-f', 'test/real-cluster/shop.yaml')
      await awaitRollout()
      await inPod('cp', '/secret/value', '/data/value')
    },
    /** @returns a function that expects the former value again */
    async changeSecret() {
      const former = inSecret
      inSecret = randomUUID()
      await kubectl('patch', 'secret', 'shop', '-p', JSON.stringify({ stringData: { value: inSecret } }))
      return () => {
        inSecret = former
      }
    },
    /** With a new pod: the former one would still have its copy of a lost Secret. */
    async check() {
      await kubectl('rollout', 'restart', 'deployment/shop')
      await awaitRollout()
      equal(await inPod('cat', '/secret/value'), inSecret, 'the Secret has another value')
      equal(await inPod('cat', '/data/value'), onVolume, 'the volume has another value')
      console.error('the application has its Secret and its volume')
    },
  }
}

/** The steps of a cluster's life, in their order. After each but the teardown, the application must have its data. */
export function stepsOf(act: Act, { first, last, source }: Releases): Record<string, () => Promise<void>> {
  const { uses, kubectl } = act
  const loseServers = (...indexes: number[]) => act.loseNodes(...indexes.map((index) => `server-${index}`))
  const shop = shopIn(act)
  const ofNodes = (path: string) => kubectl('get', 'nodes', '-o', `jsonpath={.items[*].${path}}`)
  const onAllNodes = (value: string) => new Array(SIZE.servers + SIZE.agents).fill(value).join(' ')
  let backup = ''
  let expectSecretOfBackup = () => {}

  const steps = {
    async start() {
      // Without a short ttl, a machine that shuts down keeps its disk, and isn't lost.
      const config = JSON.stringify({ ...SIZE, ttl: '4h' })
      await uses('provision-nodes', { cloud: 'local', config, 'rke2-version': first, ...source })
      for (const action of SIX.slice(1)) await uses(action)
      await shop.install()
    },
    async scale() {
      await uses('scale', { agents: '2' })
      await shop.check()
      await uses('scale', { agents: '1', confirm: CLUSTER })
    },
    async 'change-setting'() {
      await uses('upgrade', { 'rke2-config': `${SIZE['rke2-config']}\nkubelet-arg: [max-pods=${MAX_PODS}]` })
      equal(await ofNodes('status.capacity.pods'), onAllNodes(MAX_PODS))
    },
    ...(first !== last && {
      async upgrade() {
        await uses('upgrade', { 'rke2-version': last })
        equal(await ofNodes('status.nodeInfo.kubeletVersion'), onAllNodes(last))
        await uses('exec', { on: 'all', run: HAS_SKIPPED_ARCHIVES })
      },
    }),
    async 'replace-server'() {
      await loseServers(1)
      await uses('cluster')
      // After an upgrade, the new server doesn't share the cloud's installation.
      await uses('exec', { on: 'servers', run: 'test -e /run/skip-waits.log' })
    },
    async 'renew-certificates'() {
      await uses('exec', { on: 'servers', run: SHORTEN_CERTIFICATE })
      await uses('upgrade', { restart: 'true' })
      await uses('exec', { on: 'servers', run: SERVES_A_LONG_CERTIFICATE })
      await uses('kubeconfig')
    },
    async backup() {
      await act.createBucket('backups')
      backup = (await uses('backup', { 'backup-to': 's3://backups' }))['backup'] ?? ''
      // A recovery must keep this change, and a restore must undo it.
      expectSecretOfBackup = await shop.changeSecret()
    },
    async recover() {
      await loseServers(1, 2)
      await uses('recover', { confirm: CLUSTER, timeout: '5m' })
      await uses('verify-ha')
    },
    async restore() {
      await loseServers(1, 2, 3)
      await uses('cluster', { 'restore-from': backup, isolate: 'false' })
      expectSecretOfBackup()
    },
    async save() {
      await uses('save', { as: 'saved' })
      await shop.check()
      await uses('teardown')
      await uses('cluster', { from: 'saved' })
      // Without this list, a copy imports its archives again.
      await uses('exec', {
        on: 'all',
        run: 'test -s /var/lib/rancher/rke2/agent/images/rke2-images-imported.txt',
      })
    },
  }

  const withCheck = ([name, play]: [string, () => Promise<void>]) => [name, () => play().then(shop.check)]
  return {
    ...Object.fromEntries(Object.entries(steps).map(withCheck)),
    async teardown() {
      await uses('teardown')
      equal(await act.countRunning(), 0, 'machines still run')
    },
  }
}
