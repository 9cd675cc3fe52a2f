import { expect, test } from '@jest/globals'
import { describeChange } from '../../src/settings/resolve/describe-change.ts'
import { parseStored } from '../../src/settings/stored/kept-settings.ts'
import { clusterSpec } from '../../src/settings/table/spec.ts'

const SECRET = 'hunter2hunter2hunter2'
const pem = (kind: string) => `-----BEGIN ${kind}-----\n${SECRET}\n-----END ${kind}-----\n`
const base64 = (text: string) => Buffer.from(text).toString('base64')
const object = (kind: string, rest: object) => ({
  manifests: JSON.stringify({ apiVersion: 'v1', kind, metadata: { name: 'shop' }, ...rest }),
})
const withVariable = (variable: object) => object('Pod', { spec: { containers: [{ env: [variable] }] } })

function messagesFor(config: object): string {
  const read = clusterSpec({ 'cluster-name': 'shop' }, JSON.stringify(config))
  return 'faults' in read ? read.faults.map(({ input, message }) => `${input}: ${message}`).join('\n') : ''
}

test.each([
  [
    'cilium-values: tls.ca.key has a private key',
    { 'cilium-values': { tls: { ca: { key: base64(pem('EC PRIVATE KEY')) } } } },
  ],
  [
    'hubble.tls.server.key has a secret',
    { 'cilium-values': { hubble: { tls: { server: { key: SECRET } } } } },
  ],
  ['azure.clientSecret has a secret', { 'cilium-values': { azure: { clientSecret: SECRET } } }],
  [
    'etcd-s3-proxy has a URL with a password',
    { 'rke2-config': { 'etcd-s3-proxy': `http://ci:${SECRET}@proxy` } },
  ],
  [
    'etcd-extra-env has a password',
    { 'rke2-config': { 'etcd-extra-env': [`AWS_SECRET_ACCESS_KEY=${SECRET}`] } },
  ],
  ['artifact-url: has a URL with a password', { 'artifact-url': `https://ci:${SECRET}@mirror.example` }],
  ['channel-url: has a URL with a signature', { 'channel-url': `https://mirror.example/?sig=${SECRET}` }],
  ['node-setup: has a password', { 'node-setup': `docker login --password ${SECRET} ghcr.io` }],
  [
    'node-groups: node-setup has',
    { 'node-groups': [{ name: 'db', count: 1, 'node-setup': `export API_TOKEN=${SECRET}` }] },
  ],
  ['Pod/shop.spec.containers.env.DB_PASSWORD has', withVariable({ name: 'DB_PASSWORD', value: SECRET })],
  [
    'valuesContent.auth.password has',
    object('HelmChart', { spec: { valuesContent: `auth: {password: ${SECRET}}` } }),
  ],
  [
    'ConfigMap/shop.data.app.yaml has',
    object('ConfigMap', { data: { 'app.yaml': `db:\n  password: ${SECRET}\n` } }),
  ],
  [
    'valuesContent.s3.secretKey has',
    object('HelmChart', { spec: { valuesContent: `s3: {secretKey: ${SECRET}}` } }),
  ],
  ['env.JWT_SECRET has', withVariable({ name: 'JWT_SECRET', value: SECRET })],
  ['data.app.json has', object('ConfigMap', { data: { 'app.json': `{"password":"${SECRET}"}` } })],
  ['data.app.toml has', object('ConfigMap', { data: { 'app.toml': `[db]\npassword = "${SECRET}"` } })],
  [
    'Secret/db has',
    object('List', { items: [{ apiVersion: 'v1', kind: 'Secret', metadata: { name: 'db' } }] }),
  ],
])('a secret is refused, and not repeated: %s', (expected, config) => {
  const messages = messagesFor(config)
  expect(messages).toContain(expected)
  expect(messages).not.toContain(SECRET)
})

test.each([
  `export SECRET_KEY=${SECRET}`,
  `DB_PASS=${SECRET} ./migrate`,
  `aws configure set aws_secret_access_key ${SECRET}`,
  `docker login -u ci -p ${SECRET}`,
  `echo ${SECRET} | docker login -u ci --password-stdin`,
  `echo 'root:${SECRET}' | chpasswd`,
  `curl -H 'PRIVATE-TOKEN: ${SECRET}' https://example.com`,
  `tailscale up --authkey ${SECRET}`,
  `notify xoxb-${SECRET}`,
  `notify hvs.${SECRET}`,
  `curl -d done https://hooks.slack.com/services/T01/B01/${SECRET}`,
  `curl -d done https://discord.com/api/webhooks/123/${SECRET}`,
  `pro attach --no-auto-enable ${SECRET}`,
  `SUSEConnect -r ${SECRET}`,
  `subscription-manager register --org 7 --activationkey=${SECRET}`,
  `sshpass -p ${SECRET} scp a b:`,
  `echo '{"auths":{"ghcr.io":{"auth":"${SECRET}"}}}' >config.json`,
  `export STORAGE='AccountName=shop;AccountKey=${SECRET}'`,
])('a script is refused: %s', (script) => {
  expect(messagesFor({ 'node-setup': script })).toMatch(/^node-setup: has a (password or )?token/)
})

test.each([
  'TLS_SECRET=shop-tls-2027-wildcard FIRST_PASS=2 ./install',
  'aws ecr get-login-password | docker login -u AWS --password-stdin ecr.example',
  'echo "$TOKEN" | docker login -u ci --password-stdin',
  'echo "root:$PASSWORD" | chpasswd',
  'docker login ghcr.io && mkdir -p data',
  'pro attach --attach-config /etc/pro.yaml',
  'pro attach "$TOKEN"',
  'curl -d done "https://hooks.slack.com/services/$HOOK"',
  'echo \'{"auth":"oidc"}\' >app.json',
  'curl -H "X-aws-ec2-metadata-token: $TOKEN" "$URL"',
  'cat >/etc/nsswitch.conf <<END\npasswd: files\nEND',
  '[ "$token" = "missing" ] && exit 1',
])('a script is accepted: %s', (script) => {
  expect(messagesFor({ 'node-setup': script })).toBe('')
})

test.each([
  { registries: { configs: { 'ghcr.io': { auth: { username: 'ci', password: SECRET } } } } },
  { 'cilium-values': { tls: { ca: { cert: base64(pem('CERTIFICATE')) }, caBundle: { key: 'ca.crt' } } } },
  { 'cilium-values': { hubble: { tls: { server: { existingSecret: 'hubble' } } } } },
  {
    'rke2-config': {
      'kube-apiserver-arg': ['token-auth-file=/etc/tokens', 'service-account-extend-token-expiration=false'],
    },
  },
  {
    'node-setup':
      'TOKEN=$(cat /etc/key)\ncurl -H "Authorization: Bearer $TOKEN" "https://ci:$TOKEN@example.com"',
  },
  { 'node-setup': 'git clone ssh://git@example.com/shop\necho "token: missing here"' },
  withVariable({ name: 'DB_PASSWORD', valueFrom: { secretKeyRef: { name: 'db', key: 'password' } } }),
  object('Deployment', {
    spec: { template: { metadata: { annotations: { 'checksum/secret': 'a1'.repeat(32) } } } },
  }),
  object('ConfigMap', { data: { 'en.json': '{"password": "Your password"}' } }),
  object('Pod', { spec: { automountServiceAccountToken: false, image: 'oci://ghcr.io/shop@sha256:00' } }),
  object('HelmChart', {
    spec: { valuesContent: 'auth: {password: "", existingSecret: db, secretKey: password}' },
  }),
])('what only refers to a secret is accepted: %j', (config) => {
  expect(messagesFor(config)).toBe('')
})

test('a secret that a cluster has already stored still opens', () => {
  const stored = { 'artifact-url': `https://ci:${SECRET}@mirror.example` }
  expect(parseStored(JSON.stringify(stored)).settings).toEqual(stored)
})

test('the run that replaces it does not print it', () => {
  const before = `https://ci:${SECRET}@mirror.example`
  expect(describeChange('artifact-url', before, 'https://mirror.example')).not.toContain(SECRET)
})
