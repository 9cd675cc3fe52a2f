import { afterAll, beforeAll, expect, test } from '@jest/globals'
import killall from '../../../src/simulated-rke2/artifacts/rke2-killall.sh'
import { describeUpstream } from '../describe-upstream.ts'
import { step } from '../step.ts'
import { findKubernetes } from '../upstream-kubernetes.ts'
import { createSandbox, type Sandbox, type SandboxNode, until } from './sandbox.ts'

const found = findKubernetes()

const TLS = '/var/lib/rancher/rke2/server/tls'
const AGENT = '/var/lib/rancher/rke2/agent'
/** Components with a leader lease, which exit when they lose it. */
const LED = ['kube-controller-manager', 'kube-scheduler']
const PROVIDER_ID = 'aws:///eu-west-1a/i-0123456789abcdef0'
const COMPONENTS = ['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler']

const call = (path: string, certificate = `${TLS}/client-admin`, more = '') =>
  `curl -sS -m 10 --cacert ${TLS}/server-ca.crt --cert ${certificate}.crt --key ${certificate}.key ${more} 'https://127.0.0.1:6443${path}'`
const asJson = (method: string, body: unknown, type = 'application/json') =>
  `-X ${method} -H 'content-type: ${type}' -d '${JSON.stringify(body)}'`
const asNode = `${AGENT}/client-kubelet`

describeUpstream("upstream's control plane", () => {
  let sandbox: Sandbox
  let first: SandboxNode
  const get = <Answer>(path: string) => JSON.parse(first.bash(call(path))) as Answer
  const pidOf = (component: string, node = first) =>
    node.bash(`cat /run/k3s/containers/${component}.pid`).trim()
  const alive = (component: string) => first.bash(`kill -0 ${pidOf(component)} && echo yes || true`).trim()
  const isReady = () => first.bash(`${call('/readyz')} || true`) === 'ok'
  const lease = (name: string) =>
    get<{ spec?: { holderIdentity?: string; renewTime?: string } }>(
      `/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/${name}`,
    ).spec ?? {}
  const renewed = async () => {
    for (const component of LED) {
      const before = lease(component).renewTime
      await until(() => lease(component).renewTime !== before, `somebody to lead as ${component}`, 60)
    }
  }

  beforeAll(async () => {
    sandbox = await createSandbox(found)
    first = await sandbox.node('n1', '172.31.0.11')
    first.start(
      'server',
      `node-name: n1\ncni: cilium\ndisable-kube-proxy: true\nkubelet-arg+:\n  - provider-id=${PROVIDER_ID}\ntoken: abc\n`,
    )
    await until(() => first.journal().includes('rke2 is up and running'), 'the first server', 120)
  })
  afterAll(() => sandbox?.destroy())

  test('a server runs it, and keeps it through faults until rke2-killall.sh', async () => {
    await step('is upstream, rejects unknown clients, and holds its leases', async () => {
      expect(get<{ gitVersion: string }>('/version').gitVersion).toBe(found?.version)
      expect(first.bash('curl -sk -o /dev/null -w "%{http_code}" https://127.0.0.1:6443/readyz')).toBe('401')
      expect(first.bash(call('/readyz', asNode))).toBe('ok')
      for (const [name, identity] of [
        ['kube-controller-manager', /^n1_/],
        ['kube-scheduler', /^n1_/],
        ['rke2-cloud-controller-manager', /^n1_/],
        ['rke2', /^n1$/],
        ['rke2-etcd', /^n1$/],
      ] as const)
        await until(() => identity.test(lease(name).holderIdentity ?? ''), `a holder of ${name}`)
    })

    await step('secrets are encrypted in etcd', () => {
      const secret = {
        apiVersion: 'v1',
        kind: 'Secret',
        metadata: { name: 'seen' },
        stringData: { word: 'plain' },
      }
      first.bash(call('/api/v1/namespaces/default/secrets', undefined, asJson('POST', secret)))
      const key = Buffer.from('/registry/secrets/default/seen').toString('base64')
      const kept = first.bash(
        `curl -sS --cacert ${TLS}/etcd/server-ca.crt --cert ${TLS}/etcd/client.crt --key ${TLS}/etcd/client.key -d '{"key":"${key}"}' https://127.0.0.1:2379/v3/kv/range`,
      )
      const value = (JSON.parse(kept) as { kvs: [{ value: string }] }).kvs[0].value
      expect(Buffer.from(value, 'base64').toString('latin1')).toMatch(/^k8s:enc:aescbc:v1:aescbckey:/)
    })

    await step('the kubelet has only the permissions of its node', async () => {
      const label = asJson(
        'PATCH',
        { metadata: { labels: { 'node-role.kubernetes.io/worker': 'true' } } },
        'application/merge-patch+json',
      )
      expect(first.bash(call('/api/v1/nodes/n1', asNode, label))).toContain('is not allowed to modify labels')
      expect(first.bash(call('/api/v1/namespaces/default/secrets/seen', asNode))).toContain(
        'no relationship found',
      )
      const pod = {
        apiVersion: 'v1',
        kind: 'Pod',
        metadata: { name: 'x' },
        spec: { nodeName: 'n1', containers: [{ name: 'x', image: 'x' }] },
      }
      // Pods are rejected earlier until the namespace has its service account.
      await until(
        () =>
          first
            .bash(call('/api/v1/namespaces/default/pods', asNode, asJson('POST', pod)))
            .includes('can only create mirror pods'),
        'the refusal of a pod that is no mirror',
      )
    })

    await step(
      'the cloud controller has its own permissions, and initializes the node, which keeps its provider id',
      async () => {
        const own = `${TLS}/client-rke2-cloud-controller`
        expect(first.bash(call('/api/v1/namespaces/default/secrets/seen', own))).toContain('"code": 403')
        const node = () =>
          get<{ metadata: { labels: Record<string, string> }; spec: { providerID?: string } }>(
            '/api/v1/nodes/n1',
          )
        await until(
          () => node().metadata.labels['node.kubernetes.io/instance-type'] === 'rke2',
          'the labels of the cloud controller',
        )
        expect(node().spec.providerID).toBe(PROVIDER_ID)
      },
    )

    await step('Cilium is a release of the real Helm, and the node becomes Ready', async () => {
      await until(
        () => {
          const { status } = get<{ status: { conditions: { type: string; status: string }[] } }>(
            '/api/v1/nodes/n1',
          )
          return status.conditions.some(({ type, status: holds }) => type === 'Ready' && holds === 'True')
        },
        'Ready',
        90,
      )
      const { items } = get<{ items: { metadata: { name: string } }[] }>(
        '/api/v1/namespaces/kube-system/secrets',
      )
      expect(items.map(({ metadata }) => metadata.name)).toContain('sh.helm.release.v1.rke2-cilium.v1')
    })

    for (const label of ['k8s-app=cilium', 'component=kube-scheduler'])
      await step(`the kubelet corrects a pod that was marked as not ready: ${label}`, async () => {
        interface Condition {
          type: string
          status: string
        }
        interface List {
          items: { metadata: { name: string }; status: { conditions?: Condition[] } }[]
        }
        const pods = '/api/v1/namespaces/kube-system/pods'
        const [pod] = get<List>(`${pods}?labelSelector=${encodeURIComponent(label)}`).items
        const path = `${pods}/${pod?.metadata.name}`
        const readyIn = ({ status }: List['items'][number]) =>
          status.conditions?.find(({ type }) => type === 'Ready')?.status
        const isCalledReady = () => readyIn(get(path)) === 'True'
        await until(isCalledReady, `${path} to be ready`)
        const patch = { status: { conditions: [{ type: 'Ready', status: 'False' }] } }
        const output = first.bash(
          call(`${path}/status`, undefined, asJson('PATCH', patch, 'application/strategic-merge-patch+json')),
        )
        expect(readyIn(JSON.parse(output))).toBe('False')
        await until(isCalledReady, `${path} to be called ready`)
      })

    for (const component of ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'])
      await step(`a killed ${component} comes back`, async () => {
        const before = pidOf(component)
        // It may have ended itself just now: without the API server that died before, it lost its lease.
        first.bash(`kill -9 ${before} || true`)
        await until(
          () => pidOf(component) !== before && alive(component) === 'yes' && isReady(),
          component,
          60,
        )
      })

    await step('a server with the light control plane can neither join nor restart here', async () => {
      const other = await sandbox.node('n2', '172.31.0.12')
      const light = `printf '{"speed":20,"controlPlane":"light"}' >/opt/local-cloud/settings.json`
      other.bash(light)
      other.start('server', 'server: https://172.31.0.11:9345\ntoken: abc\n')
      await until(() => other.journal().includes('level=fatal'), 'the end')
      expect(other.journal()).toContain('the cluster runs with the upstream control plane')
      expect(other.bash('ls /var/lib/rancher/rke2/agent/pod-manifests 2>/dev/null || true')).toBe('')
    })

    await step('a lost quorum stops the controllers, which recover with it', async () => {
      const second = await sandbox.node('n3', '172.31.0.13')
      const settings = `'{"speed":20,"controlPlane":"upstream"}'`
      second.bash(`printf ${settings} >/opt/local-cloud/settings.json`)
      second.start('server', 'node-name: n3\ncni: cilium\nserver: https://172.31.0.11:9345\ntoken: abc\n')
      await until(() => second.journal().includes('rke2 is up and running'), 'the second server', 120)
      // A lease may still belong to a killed process. The leader is the one that renews it.
      await renewed()
      // A process that waits for the lease keeps running.
      const leaders = LED.map((component) => {
        const node = lease(component).holderIdentity?.startsWith('n3_') ? second : first
        return { component, node, pid: pidOf(component, node) }
      })
      const manifest = '/var/lib/rancher/rke2/agent/pod-manifests/etcd.yaml'
      second.bash(`mv ${manifest} /run/etcd.yaml`)
      const command = call('/readyz', undefined, "-o /dev/null -w '%{http_code}'")
      const readiness = () => first.bash(`${command} 2>/dev/null || true`)
      await until(() => readiness() === '500', 'an API server that is not ready', 60)
      const supervisor =
        "curl -sk -u node:abc -o /dev/null -w '%{http_code}' https://127.0.0.1:9345/v1-rke2/readyz"
      expect(first.bash(supervisor)).toBe('200')
      const hasEnded = ({ component, node, pid }: (typeof leaders)[number]) => pidOf(component, node) !== pid
      await until(() => leaders.every(hasEnded), 'their exit', 60)
      // As mv does between file systems, but slowly enough for the kubelet to see the empty file.
      second.bash(`: >${manifest}; sleep 1; cat /run/etcd.yaml >${manifest}`)
      await until(isReady, 'an API server that is ready again', 90)
      await renewed()
    })

    await step(
      'etcd and the control plane survive kill -9 of rke2, and the other control plane can’t take over',
      async () => {
        first.bash("pkill -9 -f 'rke2.js server'")
        for (const component of COMPONENTS) expect(alive(component)).toBe('yes')
        first.bash(`printf '{"speed":20,"controlPlane":"light"}' >/opt/local-cloud/settings.json`)
        first.start('server', 'node-name: n1\ncni: cilium\ntoken: abc\n')
        await until(() => first.journal().includes('level=fatal'), 'the end')
        expect(first.journal()).toContain('this server was started with the upstream control plane')
        for (const component of COMPONENTS) expect(alive(component)).toBe('yes')
      },
    )

    await step('rke2-killall.sh stops everything and keeps the database', async () => {
      first.bash(`cat >/run/killall.sh <<'KILLALL'\n${killall}\nKILLALL\nsh /run/killall.sh >/dev/null 2>&1`)
      await until(() => !first.bash('ps -e -o args').includes('kube-'), 'the end of the control plane')
      expect(first.bash('ps -e -o args')).not.toContain('etcd --config-file')
      expect(first.bash('ls /var/lib/rancher/rke2/server/db/etcd/member')).toContain('wal')
    })
  }, 900_000)
})
