import { expect, test } from '@jest/globals'
import { readRequest } from '../../src/settings/read-request.ts'
import { faultsOf, readAll } from './read-all.ts'

interface Published {
  /** The input for this file. */
  readonly input: string
  readonly file: string
  /** The error with its line; empty if the file is valid. */
  readonly refused?: readonly string[]
  readonly others?: Readonly<Record<string, string>>
}

const chartConfig = (chart: string, values: string) => `apiVersion: helm.cattle.io/v1
kind: HelmChartConfig
metadata:
  name: ${chart}
  namespace: kube-system
spec:
  valuesContent: |-
${values.replaceAll(/^/gm, '    ')}
`

/** Based on published files of real clusters: the same keys and structure, with other values. */
const FILES: Readonly<Record<string, Published>> = {
  'a single server without ingress, hardened long ago': {
    input: 'rke2-config',
    file: `write-kubeconfig-mode: "0600"
disable:
  - rke2-ingress-nginx
cni: cilium
tls-san:
  - api.shop.example
profile: "cis-1.23"
`,
    refused: ['line 7: "profile" must be cis or etcd'],
  },
  'metrics for Prometheus': {
    input: 'rke2-server-config',
    file: `tls-san:
  - 127.0.0.1

kube-controller-manager-arg:
  - "bind-address=0.0.0.0"
kube-scheduler-arg:
  - "bind-address=0.0.0.0"

kube-proxy-arg:
  - "metrics-bind-address=0.0.0.0:10249"

etcd-arg:
  - "listen-metrics-urls=http://127.0.0.1:2381,http://10.0.3.7:2381"
`,
    refused: ['line 9: "kube-proxy-arg" can’t be set: Cilium replaces kube-proxy'],
  },
  'Cilium installed manually': {
    input: 'rke2-config',
    file: `write-kubeconfig-mode: "0644"
node-ip: "10.0.3.7"
disable:
  - rke2-canal
  - rke2-kube-proxy
disable-kube-proxy: true
`,
    refused: ['line 2: "node-ip" can’t be set: it differs between nodes'],
  },
  'a server that may run applications': {
    input: 'rke2-server-config',
    file: `# Applications run here too
node-taint: []
cluster-cidr: 10.44.0.0/16
service-cidr: 10.45.0.0/16
cluster-dns: 10.45.0.10

disable:
  - rke2-metrics-server
write-kubeconfig-mode: 644
kubelet-arg:
  - "cluster-domain=cluster.local"
  - "allowed-unsafe-sysctls=net.*"
`,
  },
  'ranges changed, but not the address of DNS': {
    input: 'rke2-server-config',
    file: 'service-cidr: 10.45.0.0/16\ncluster-dns: 10.43.0.10\n',
    refused: ['"cluster-dns" is 10.43.0.10, which is not in service-cidr 10.45.0.0/16. Remove it'],
  },
  'the second server': {
    input: 'rke2-config',
    file: `# Not on the first one
server: https://api.shop.example:9345
tls-san:
  - api.shop.example
token: not-a-real-one
`,
    refused: ['line 2: "server" can’t be set', 'line 5: "token" can’t be set'],
  },
  'a template that was not filled in': {
    input: 'rke2-config',
    file: 'write-kubeconfig-mode: 644\ntls-san:\n- $' + '{host}\n',
    refused: ['line 2: "tls-san": "$' + '{host}" is not a DNS name or address'],
  },
  'a label without a value': {
    input: 'rke2-config',
    file: 'debug: true\nnode-label: "shop"\n',
    refused: ['line 2: "node-label": "shop" is not a label: use key=value'],
  },
  'small machines, requests on one line': {
    input: 'rke2-server-config',
    file: `node-taint:
  - "CriticalAddonsOnly=true:NoExecute"

etcd-snapshot-schedule-cron: "15 */8 * * *"
etcd-snapshot-retention: 9

control-plane-resource-requests: kube-apiserver-cpu=90m,kube-apiserver-memory=200M,etcd-cpu=80m,etcd-memory=150M
`,
  },
  'requests as Kubernetes writes them': {
    input: 'rke2-server-config',
    file: 'control-plane-resource-limits:\n  - etcd=cpu=500m\n',
    refused: [
      'line 1: "control-plane-resource-limits" has "etcd=cpu=500m": write it as in etcd-cpu=500m or etcd-memory=1Gi',
    ],
  },
  'a schedule with four fields': {
    input: 'rke2-server-config',
    file: 'etcd-snapshot-schedule-cron: " */8 * * *"\netcd-snapshot-retention: 21\n',
    refused: ['line 1: "etcd-snapshot-schedule-cron" has the schedule " */8 * * *", which RKE2 can’t read'],
  },
  'sign-in through a provider, for k3s and RKE2 alike': {
    input: 'rke2-server-config',
    file: `cluster-init: true
profile: cis
protect-kernel-defaults: true
secrets-encryption: true
kube-apiserver-arg:
  - "oidc-issuer-url=https://id.shop.example/realms/staff"
  - "oidc-groups-prefix=oidc:"
  - '--default-not-ready-toleration-seconds=45'
`,
    refused: ['line 1: "cluster-init" is a k3s setting that RKE2 does not have: remove it'],
  },
  'an argument written as a mapping': {
    input: 'rke2-server-config',
    file: 'kube-scheduler-arg:\n  - "v: 4"\n',
    refused: ['line 1: "kube-scheduler-arg" has "v: …", which is not an argument: use name=value'],
  },
  'two network plugins': {
    input: 'rke2-config',
    file: 'cni: multus,canal\ndisable: rke2-ingress-nginx\n',
    refused: ['line 1: "cni" must be cilium or [multus, cilium], or left out'],
  },
  'a second network for pods, as text and as a list': {
    input: 'rke2-config',
    file: 'cni: multus,cilium\ningress-controller: traefik,ingress-nginx\n',
  },
  'Cilium after Multus': { input: 'rke2-server-config', file: 'cni:\n  - multus\n  - cilium\n' },
  'Multus added to our Cilium': {
    input: 'rke2-config',
    file: 'cni+: multus\n',
    refused: ['"cni+" adds to cilium, and RKE2 needs multus first: write cni: [multus, cilium]'],
  },
  'ingress-nginx alone, where RKE2 no longer has it so': {
    input: 'rke2-config',
    file: 'ingress-controller: ingress-nginx\n',
    others: { 'rke2-version': 'v1.37.2+rke2r1' },
    refused: ['only alongside Traefik: use traefik, or [traefik, ingress-nginx]'],
  },
  'charts that came with v1.37': {
    input: 'rke2-config',
    file: 'disable: [rke2-gateway-api-crd, rke2-multus-crd, rke2-security-responder]\n',
    others: { 'rke2-version': 'v1.37.2+rke2r1' },
  },
  'a chart that this release doesn’t have yet': {
    input: 'manifests',
    file: chartConfig('rke2-security-responder', 'mode: minimal'),
    others: { 'rke2-version': 'v1.36.6+rke2r1' },
    refused: ['RKE2 v1.36.6+rke2r1 does not have yet. Choose v1.37, or remove it'],
  },
  'a chart for a network that was not chosen': {
    input: 'manifests',
    file: chartConfig('rke2-multus', 'rke2-whereabouts:\n  enabled: true'),
    others: { 'rke2-version': 'v1.36' },
    refused: ['RKE2 does not install. Set cni: [multus, cilium], or remove it'],
  },
  'snapshots in S3, all in quotes': {
    input: 'rke2-server-config',
    file: 'etcd-s3: "true"\netcd-s3-config-secret: "snapshots"\netcd-snapshot-retention: "9"\n',
  },
  'a full-width colon': {
    input: 'rke2-server-config',
    file: 'etcd-snapshot-retention: 9\netcd-snapshot-dir\uff1a /var/snapshots\n',
    refused: ['at line 2, column 1 (it contains full-width colons: replace them with normal ones)'],
  },
  'a disabled ingress controller that is no longer the default': {
    input: 'rke2-config',
    file: 'disable: rke2-ingress-nginx\n',
    others: { 'rke2-version': 'v1.36.2+rke2r1' },
    refused: ['RKE2 v1.36.2+rke2r1 installs rke2-traefik: set ingress-controller: none'],
  },
  'a registry without TLS, whose password is a number': {
    input: 'registries',
    file: `mirrors:
  registry.shop:
    endpoint:
      - "http://10.0.3.7:5000"
configs:
  "10.0.3.7:5000":
    auth:
      username: ci
      password: 100200
`,
  },
  'mirrors for everything, with credentials as Docker has them': {
    input: 'registries',
    file: `mirrors:
  # Each with its own folder
  docker.io:
    endpoint:
      - "https://one.shop.example:5000"
      - "https://two.shop.example:5000/v2"
    rewrite:
      "^library/(.*)": "hub/library/$1"
  quay.io:
    endpoint:
      - "https://one.shop.example:5000"
configs:
  "one.shop.example:5000":
    auth:
      username: "ci"
      password: "not-a-real-one"
    tls:
      ca_file: "/etc/ssl/certs/shop.crt"
      insecure_skip_verify: false
auths:
  "one.shop.example:5000":
    username: "ci"
`,
    refused: ['line 20: RKE2 ignores the key "auths" here: use mirrors or configs'],
  },
  'sections that are commented out': {
    input: 'registries',
    file: `mirrors:
  docker.io:
  "*":
configs:
#  one.shop.example:
#    auth:
`,
  },
  'an endpoint that Ansible would fill in': {
    input: 'registries',
    file: 'mirrors:\n  "*":\n    endpoint:\n      - "{{ mirror }}"\n',
    refused: ['line 4: mirrors: *: endpoint: 0: must be a URL'],
  },
  'Cilium with Hubble behind an ingress': {
    input: 'cilium-values',
    file: chartConfig(
      'rke2-cilium',
      `kubeProxyReplacement: true
k8sServiceHost: "localhost"
k8sServicePort: "6443"
operator:
  replicas: 1
hubble:
  enabled: true
  relay:
    enabled: true
  ui:
    enabled: true
    replicas: 1
    baseUrl: "/flows/"
    ingress:
      enabled: false
      className: "nginx"`,
    ),
  },
  'Cilium, with the address of its old cluster': {
    input: 'cilium-values',
    file: chartConfig('rke2-cilium', 'k8sServiceHost: 192.168.7.1\nk8sServicePort: 6443\nl7Proxy: true'),
    refused: ['"k8sServiceHost": remove it, because 192.168.7.1 is not part of the new cluster'],
  },
  'Cilium among the manifests': {
    input: 'manifests',
    file: chartConfig('rke2-cilium', 'bgpControlPlane:\n  enabled: true'),
    refused: ['line 1: use cilium-values for the HelmChartConfig of rke2-cilium'],
  },
  'ingress-nginx on its own ports': {
    input: 'manifests',
    file: `---\n${chartConfig('rke2-ingress-nginx', 'controller:\n  service:\n    type: NodePort\n    nodePorts:\n      http: 30180')}`,
    others: { 'rke2-version': 'v1.35' },
  },
  'the same, where RKE2 has Traefik': {
    input: 'manifests',
    file: chartConfig('rke2-ingress-nginx', 'controller:\n  kind: DaemonSet'),
    others: { 'rke2-version': 'v1.36' },
    refused: ['RKE2 v1.36 does not install. Set ingress-controller: ingress-nginx, or remove it'],
  },
  'a HelmChartConfig whose indentation was lost': {
    input: 'manifests',
    file: chartConfig('rke2-ingress-nginx', 'controller: {}').replaceAll(/^ +/gm, ''),
    refused: ['line 1: a HelmChartConfig has no metadata.name. Indent name under metadata'],
  },
  'a chart of k3s': {
    input: 'manifests',
    file: chartConfig('traefik', 'providers:\n  kubernetesGateway:\n    enabled: true'),
    refused: ['the HelmChartConfig traefik has no chart of that name: in RKE2 it is rke2-traefik'],
  },
}

test.each(Object.entries(FILES))('%s', (_, { input, file, refused = [], others = {} }) => {
  const given = { ...others, [input]: file }
  expect(faultsOf(given)).toEqual(refused.map((reason) => expect.stringContaining(reason)))
  if (!refused.length) expect(readRequest(readAll(given).given)).toHaveProperty('spec')
})

test('an empty list of taints lets applications run on servers', () => {
  const spec = readRequest(readAll({ 'rke2-config': 'node-taint: []' }).given)
  expect(spec).toMatchObject({ spec: { serverTaints: [] } })
})
