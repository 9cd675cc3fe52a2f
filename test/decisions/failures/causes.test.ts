import { expect, test } from '@jest/globals'
import { findCause } from '../../../src/decisions/failures/causes.ts'

test.each([
  ['mkdir /var/lib/rancher: no space left on device', /disk is full/],
  [
    'failed to validate token: token CA hash does not match the Cluster CA certificate hash: aa != bb',
    /another cluster/,
  ],
  [
    'failed to validate token: CA cert validation failed: Get \\"https://10.0.0.1:9345/cacerts\\": tls: failed to verify certificate: x509: certificate signed by unknown authority',
    /another cluster/,
  ],
  [
    'CA cert validation failed: Get "https://api.shop:9345/cacerts": tls: failed to verify certificate: x509: certificate is valid for localhost, not api.shop',
    /not valid for the name/,
  ],
  ['this server is a not a member of the etcd cluster. Found [a=https://10.0.0.7:2380]', /another address/],
  ['this server is not a member of the etcd cluster. Found [a=https://10.0.0.7:2380]', /another address/],
  ['preparing server: failed to bootstrap cluster data: not authorized', /token is wrong/],
  [
    'Waiting to retrieve agent configuration; server is not ready: failed to retrieve configuration from server: not authorized',
    /token is wrong/,
  ],
  ['https://10.0.0.1:9345/v1-rke2/server-bootstrap: 403 Forbidden', /token is wrong/],
  ['failed to get CA certs: Unauthorized', /6443 instead of 9345/],
  ['critical configuration value mismatch between servers', /same on all servers/],
  [
    "Node password rejected, duplicate hostname or contents of '/etc/rancher/node/password'",
    /previously registered/,
  ],
  ["unknown 'kubernetes.io' or 'k8s.io' labels specified with --node-labels", /kubelet rejects/],
  [
    'E1222 15:47:55.1 7 run.go:72] "command failed" err="failed to run Kubelet: kubelet is configured to not run on a host using cgroup v1"\nKubelet exited: exit status 1',
    /cgroup v1/,
  ],
  ['"command failed" err="failed to parse kubelet flag: unknown flag: --max-pod"', /the argument/],
  ['fork/exec /var/lib/rancher/rke2/data/v1.36/bin/containerd: permission denied', /noexec/],
  ['exec /var/lib/rancher/rke2/bin/rke2 failed: permission denied', /noexec/],
  [
    'Failed to process config: failed to process /var/lib/rancher/rke2/server/manifests/a.yaml: no matches for kind',
    /manifest/,
  ],
  [
    'Still waiting for Cilium Operator to register the following CRDs: [crd:a]',
    /operator can’t be scheduled/,
  ],
  ['Failed to wait for API server to become ready: timed out', /API server or etcd/],
  ['etcdserver: unhealthy cluster', /while another one is down/],
  ['yaml: line 1: did not find expected', /not valid YAML/],
  [
    'UPGRADE FAILED: failed to parse /config/values-1.yaml: error converting YAML to JSON: yaml: line 1',
    /values of a chart/,
  ],
  ['sha256 of rke2.linux-amd64.tar.gz is aa, and should be bb', /checksum/],
  ['cannot download https://x/y', /can’t download RKE2/],
])('%s', (log, cause) => {
  expect(findCause(`some line\n${log}\nanother line`)).toMatchObject({
    cause: expect.stringMatching(cause),
    change: expect.any(String),
  })
})

test('a certificate that is not valid yet is not blamed on tls-san', () => {
  expect(
    findCause('CA cert validation failed: x509: certificate has expired or is not yet valid'),
  ).toBeUndefined()
})

test('an unknown message has no cause', () => {
  expect(findCause('level=info msg="starting"')).toBeUndefined()
})
