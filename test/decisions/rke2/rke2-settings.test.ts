import { expect, test } from '@jest/globals'
import { joinServers } from '../../../src/actions/join-servers/definition.ts'
import { ciliumValues } from '../../../src/decisions/cilium/cilium-values.ts'
import { agentConfig, serverConfig } from '../../../src/decisions/node-config/rke2-config.ts'
import { readRequest } from '../../../src/settings/read-request.ts'
import { faultsOf as faultLines, readAll } from '../read-all.ts'

const faultsOf = (given: Record<string, string>) => faultLines(given).join('\n')

const specOf = (given: Record<string, string>) => readRequest(readAll(given).given).spec

const NO_GROUP = { labels: [], taints: [] }

/** Each is rejected before anything is created. */
const REFUSED = [
  // Misspelled, renamed, of k3s, or not a setting at all.
  ['tls-sans: [a]', '"tls-sans" is not an RKE2 setting: did you mean "tls-san"?'],
  ['kubelet-args: [a=b]', '"kubelet-args" is not an RKE2 setting: did you mean "kubelet-arg"?'],
  ['write_kubeconfig_mode: "0644"', 'did you mean "write-kubeconfig-mode"?'],
  ['kube-controller-arg: [a=b]', '"kube-controller-arg" is called kube-controller-manager-arg in RKE2'],
  ['kube-cloud-controller-arg: [a=b]', 'is called kube-cloud-controller-manager-arg in RKE2'],
  ['flannel-backend: none', '"flannel-backend" is a k3s setting that RKE2 does not have: remove it'],
  ['cluster-init: true', '"cluster-init" is a k3s setting'],
  ['disable-network-policy: true', '"disable-network-policy" is a k3s setting'],
  ['vpn-auth: x', '"vpn-auth" is a k3s setting'],
  ['server-config: {}', '"server-config" must be one value, without keys below it'],
  ['kubelet-arg: [max-pod=5]', 'has max-pod, which the kubelet does not recognize: did you mean "max-pods"?'],
  ['kubelet-arg+: [--node-label=a=b]', 'did you mean "node-labels"?'],
  // Made by the action.
  ['token: abc', '"token" can’t be set: each cluster gets its own token'],
  ['agent-token: abc', '"agent-token" can’t be set: each cluster gets its own token'],
  ['server: https://10.0.0.1:9345', '"server" can’t be set: each node gets the address'],
  ['node-name: one', '"node-name" can’t be set: nodes are named after cluster-name'],
  ['node-ip: 10.0.0.1', '"node-ip" can’t be set: it differs between nodes'],
  ['advertise-address: 10.0.0.1', '"advertise-address" can’t be set: it differs between nodes'],
  ['data-dir: /data/rke2', '"data-dir" can’t be set: RKE2 is installed in /var/lib/rancher/rke2'],
  ['write-kubeconfig: /root/config', '"write-kubeconfig" can’t be set'],
  ['disable-etcd: true', '"disable-etcd" can’t be set: every server runs'],
  ['datastore-endpoint: mysql://db', '"datastore-endpoint" can’t be set: the cluster keeps its data in etcd'],
  [
    'private-registry: /etc/r.yaml',
    '"private-registry" can’t be set: remove it, and give that file to the input registries',
  ],
  ['embedded-registry: true', 'needs port 5001 between nodes. Add 5001 to ports-between-nodes'],
  ['cluster-reset: true', '"cluster-reset" can’t be set: it is for repairing'],
  ['kube-proxy-arg: [proxy-mode=ipvs]', '"kube-proxy-arg" can’t be set: Cilium replaces kube-proxy'],
  // Wrong values.
  ['cni: canal', '"cni" must be cilium or [multus, cilium], or left out: rke2-action installs Cilium'],
  ['cni: [cilium, multus]', '"cni" must be cilium or [multus, cilium]'],
  ['cni: [multus]', '"cni" must be cilium or [multus, cilium]'],
  ['disable-kube-proxy: false', '"disable-kube-proxy" must be true, or left out'],
  ['secrets-encryption: false', '"secrets-encryption" must be true, or left out'],
  ['selinux: maybe', '"selinux" must be true or false'],
  ['etcd-snapshot-retention: many', '"etcd-snapshot-retention" must be a whole number'],
  ['etcd-s3-timeout: 5 minutes', '"etcd-s3-timeout" must be a duration, such as 90s, 5m or 1h30m'],
  ['etcd-snapshot-name: [a, b]', '"etcd-snapshot-name" must be one value, not a list'],
  ['etcd-snapshot-name+: a', '"etcd-snapshot-name+" takes a single value, but + appends to a list'],
  ['kubelet-arg: {max-pods: 200}', '"kubelet-arg" must be a list of strings, without keys below it'],
  ['kubelet-arg: [max-pods: 200]', '"kubelet-arg" must be a list of strings, without keys below it'],
  ['etcd-snapshot-dir:', '"etcd-snapshot-dir" has no value'],
  ['write-kubeconfig-mode: rw', '"write-kubeconfig-mode" must be a mode in quotes'],
  ['audit-policy-file: audit.yaml', 'must be an absolute path on the servers'],
  ['profile: cis-1.23', '"profile" must be cis or etcd'],
  ['egress-selector-mode: off', '"egress-selector-mode" must be agent, cluster, pod or disabled'],
  ['ingress-controller: nginx', '"ingress-controller" must be traefik, ingress-nginx or none'],
  ['service-node-port-range: 20000-22767', '"service-node-port-range" must lie within 30000-32767'],
  ['cluster-cidr: 10.42.0.0/16,fd00::/56', 'has an IPv6 range, and these clusters have IPv4 addresses only'],
  ['cluster-cidr: 10.42.0.0', '"10.42.0.0" is not a range: use CIDR notation'],
  ['service-cidr: 10.43.7.0/16', 'has host bits set: did you mean 10.43.0.0/16?'],
  ['cluster-dns: 10.53.0.10', 'is not in service-cidr 10.43.0.0/16. Remove it'],
  ['tls-san: ["api shop"]', '"api shop" is not a DNS name or address'],
  ['node-label: [node-role.kubernetes.io/worker=true]', 'Role labels are set automatically'],
  ['node-taint: [dedicated]', '"dedicated" is not a taint'],
  ['node-taint: ["dedicated=x:NoSchedule"]', 'prevents the installation of Cilium'],
  ['disable: [rke2-cilium]', 'nodes need it to become ready'],
  ['disable: metrics-server', 'has metrics-server, which is called rke2-metrics-server in RKE2'],
  ['disable: [rke2-ingres-nginx]', 'is not an RKE2 component: did you mean "rke2-ingress-nginx"?'],
  ['etcd-snapshot-schedule-cron: every day', 'RKE2 can’t read: use five fields, such as 0 */6 * * *'],
  ['kubelet-arg: ["max-pods: 200"]', 'has "max-pods: …", which is not an argument: use name=value'],
  ['control-plane-resource-requests: [etcd=1Gi]', 'write it as in etcd-cpu=500m or etcd-memory=1Gi'],
  ['secrets-encryption-provider: aes', '"secrets-encryption-provider" must be aescbc or secretbox'],
  ['etcd-s3-bucket-lookup-type: host', '"etcd-s3-bucket-lookup-type" must be auto, dns or path'],
  ['{etcd-s3: true, etcd-s3-config-secret: s3, etcd-s3-bucket: b}', 'when etcd-s3-bucket is set too'],
  ['a: [', 'not YAML'],
  ['- a\n- b', 'must be a mapping'],
  ['rke2.yaml', 'there is no file rke2.yaml'],
] as const

test.each(REFUSED)('rke2-config "%s" is refused', (text, message) => {
  const faults = faultLines({ 'rke2-config': text })
  expect(faults).toEqual([expect.stringContaining(message)])
  // Besides the key and the reason, each says what to do.
  expect(faults[0]).toMatch(
    /[:;.] (remove|use|write|set|move|name|did you mean)|must |is called|needs |nodes need it|there is no|key: value|not YAML/i,
  )
})

test('own machines can share their images', () => {
  const own = { machines: 'own', 'rke2-config': 'embedded-registry: true' }
  expect(faultsOf(own)).toContain('no effect without mirrors in registries')
  expect(faultsOf({ ...own, registries: 'mirrors: { "*": {} }' })).toBe('')
})

test('all faults are reported at once, each with its line', () => {
  const faults = faultLines({ 'rke2-config': '# own\ntoken: a\nselinux: true\n\ndebgu: true\ncni: calico\n' })
  expect(faults).toEqual([
    expect.stringMatching(/^rke2-config: line 2: "token" can’t be set/),
    expect.stringMatching(/^rke2-config: line 5: "debgu" .*did you mean "debug"\?$/),
    expect.stringMatching(/^rke2-config: line 6: "cni" must be cilium/),
  ])
})

test('an action without inputs for Cilium skips rules that depend on them', () => {
  const given = { 'rke2-server-config': 'cluster-domain: prod.example\n' }
  expect(() => readAll(given, joinServers.inputs as never)).not.toThrow()
  expect(faultsOf({ ...given, hubble: 'false' })).toBe('')
})

test('Hubble gets the cluster’s domain', () => {
  const given = { 'rke2-server-config': 'cluster-domain: prod.example\n' }
  expect(ciliumValues(specOf(given))).toMatchObject({
    hubble: { peerService: { clusterDomain: 'prod.example' } },
  })
  const other = '{hubble: {peerService: {clusterDomain: cluster.local}}}'
  expect(faultsOf({ ...given, 'cilium-values': other })).toContain('Remove the Hubble value')
})

test('a setting for the other role names the right input', () => {
  expect(faultsOf({ 'rke2-agent-config': 'etcd-expose-metrics: true' })).toContain(
    '"etcd-expose-metrics" is a server setting: move it to rke2-server-config',
  )
})

test('a setting that the version does not have yet', () => {
  const given = { 'rke2-server-config': 'etcd-s3-retention: 3' }
  expect(faultsOf({ ...given, 'rke2-version': 'v1.33.3+rke2r1' })).toContain('needs RKE2 v1.33.4')
  expect(faultsOf({ ...given, 'rke2-version': 'v1.33.4+rke2r1' })).toBe('')
  expect(faultsOf({ ...given, 'rke2-version': 'v1.36.0+rke2r1' })).toBe('')
})

test('a setting that only later minors have', () => {
  const given = { 'rke2-server-config': 'write-kubeconfig-name: prod' }
  expect(faultsOf({ ...given, 'rke2-version': 'v1.36.6+rke2r1' })).toContain(
    '"write-kubeconfig-name" does not exist in RKE2 v1.36',
  )
  expect(faultsOf({ ...given, 'rke2-version': 'v1.37.0+rke2r1' })).toBe('')
})

test('a value that the version does not know yet', () => {
  const given = { 'rke2-config': 'profile: etcd' }
  expect(faultsOf({ ...given, 'rke2-version': 'v1.33.1+rke2r1' })).toContain(
    '"profile: etcd" needs RKE2 v1.33.2, and this is v1.33.1+rke2r1',
  )
  expect(faultsOf({ ...given, 'rke2-version': 'v1.33.2+rke2r1' })).toBe('')
  expect(faultsOf({ ...given, 'rke2-version': 'v1.34.1+rke2r1' })).toBe('')
  expect(faultsOf({ 'rke2-config': 'profile: cis', 'rke2-version': 'v1.33.1+rke2r1' })).toBe('')
})

test('a setting of RKE2 in the wrong place: the error names the right one', () => {
  expect(faultsOf({ config: 'kubelet-arg: [max-pods=200]' })).toContain(
    'unknown key "kubelet-arg". This is an RKE2 setting, so put it under rke2-config',
  )
})

/** Based on published files: the same keys and structure, with other values. */
const PUBLISHED = {
  'a server behind a load balancer': `
write-kubeconfig-mode: "0644"
tls-san:
  - "rke2.example.com"
cni: cilium
disable-kube-proxy: true
disable:
  - rke2-ingress-nginx
kubelet-arg:
  - "max-pods=200"
etcd-snapshot-schedule-cron: "0 */6 * * *"
etcd-snapshot-retention: 12
etcd-expose-metrics: yes
`,
  'snapshots in S3': `
etcd-s3: true
etcd-s3-bucket: snapshots
etcd-s3-region: eu-west-1
etcd-s3-folder: rke2
etcd-s3-timeout: 10m0s
kube-apiserver-arg:
  - "audit-log-maxage=30"
  - "oidc-issuer-url=https://id.example.com"
kube-controller-manager-arg: ["node-monitor-grace-period=20s"]
kube-scheduler-arg: bind-address=0.0.0.0
`,
  'a control plane with limits': `
cluster-dns: 10.43.0.10
service-node-port-range: 30000-32000
control-plane-resource-requests:
  - kube-apiserver-cpu=500m
  - etcd-memory=1Gi
kube-apiserver-extra-mount: "/etc/own:/etc/own:ro"
audit-policy-file: /etc/rancher/rke2/audit-policy.yaml
ingress-controller: [traefik, ingress-nginx]
etcd-arg: ["quota-backend-bytes=4294967296", heartbeat-interval=300]
system-default-registry: "registry.example.com"
`,
}

test.each(Object.entries(PUBLISHED))('%s is valid', (_, text) => {
  // One of them refers to this file.
  const audit = 'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: [{ level: Metadata }]\n'
  expect(faultsOf({ 'rke2-server-config': text, 'audit-policy': audit })).toBe('')
})

test('the file of an agent is valid too, except for the lines that the action writes itself', () => {
  const agent = `server: https://rke2.example.com:9345
token: "K10abc::server:def"
kubelet-arg:
  - "eviction-hard=memory.available<500Mi"
node-label:
  - "pool=web"
private-registry: /etc/rancher/rke2/registries.yaml
`
  const refused = faultsOf({ 'rke2-agent-config': agent }).match(/line \d+: "[\w-]+"/g)
  expect(refused).toEqual(['line 1: "server"', 'line 2: "token"', 'line 7: "private-registry"'])
})

test('servers get all settings, and agents those that they have', () => {
  const spec = specOf({
    'rke2-config':
      'kubelet-arg: [max-pods=200]\nsystem-default-registry: registry.example.com\nselinux: yes\n',
    'rke2-server-config': 'etcd-expose-metrics: true\nkubelet-arg+: [v=2]\n',
    'rke2-agent-config': 'kubelet-arg: [max-pods=50]\n',
  })
  expect(serverConfig(spec)).toMatchObject({
    'system-default-registry': 'registry.example.com',
    'etcd-expose-metrics': true,
    selinux: true,
    'kubelet-arg': ['max-pods=200', 'v=2'],
  })
  expect(agentConfig(NO_GROUP, spec)).toEqual({ selinux: true, 'kubelet-arg': ['max-pods=50'] })
})

test('settings with their own input are moved there', () => {
  const spec = specOf({
    'tls-san': 'a.example.com',
    'rke2-config': 'tls-san: [b.example.com]\ncluster-cidr: 10.44.0.0/16\nnode-label: [team=web]\n',
    'rke2-server-config': 'node-taint: ["CriticalAddonsOnly=true:NoExecute"]\n',
  })
  expect(spec).toMatchObject({
    tlsSan: ['a.example.com', 'b.example.com'],
    clusterCidr: '10.44.0.0/16',
    serverLabels: ['team=web'],
    agentLabels: ['team=web'],
    serverTaints: ['CriticalAddonsOnly=true:NoExecute'],
    rke2Config: {},
    rke2ServerConfig: {},
  })
})

test('a value that contradicts its input is refused', () => {
  expect(faultsOf({ 'cluster-cidr': '10.44.0.0/16', 'rke2-config': 'cluster-cidr: 10.45.0.0/16' })).toContain(
    'rke2-config: "cluster-cidr" is 10.45.0.0/16, but the cluster-cidr setting is 10.44.0.0/16. Remove one of them',
  )
})

test('arguments of the kubelet are accepted in each spelling that it takes, and so are those of later releases', () => {
  const given = [
    'max-pods=5',
    '--max_pods=5',
    'feature-gates+=A=true',
    'v=2',
    'something-new=1',
    'log-file=/x',
  ]
  expect(faultsOf({ 'rke2-config': `kubelet-arg: ${JSON.stringify(given)}` })).toBe('')
})
