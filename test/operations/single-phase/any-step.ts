import { readFileSync } from 'node:fs'
import { stringify } from 'yaml'
import { entries } from '../../../src/settings/table/inputs.ts'
import { issueCertificate } from '../../issue-certificate.ts'
import { observe } from '../../simulator/observe.ts'
import { playAfter } from '../../simulator/play.ts'
import { SIX } from '../../simulator/process/run-job.ts'
import { withFiles } from '../../simulator/user-files.ts'

const ARN = 'arn:aws:iam::123456789012'
const OWN = { machines: 'own' }
const MESH = { ...OWN, mesh: 'tailscale' }
const NGINX = { ...OWN, balancer: 'nginx', 'balancer-address': '192.168.10.5' }
const BACKUP = { 'backup-to': 's3://acme' }
const RESTORE = { 'restore-from': 's3://acme/old' }

/** For each setting, a value that is not its default, and the other settings that it needs. */
export const EXAMPLES = {
  from: ['golden'],
  topology: ['edge'],
  machines: ['own'],
  'small-machines': ['warn', OWN],
  'machine-network': ['192.168.10.0/24', OWN],
  mesh: ['tailscale', OWN],
  'tailscale-key': ['/tailscale/key', MESH],
  'tailscale-server': ['https://headscale.example.com', MESH],
  'node-proxy': ['http://proxy.corp:3128'],
  'node-ca': [issueCertificate(['Company']).cert],
  servers: [5],
  agents: [2],
  'server-instance-type': ['m7i.large'],
  'agent-instance-type': ['m7i.large'],
  'agent-capacity-type': ['spot'],
  'node-groups': [[{ name: 'agents', count: 3, labels: 'team=db' }]],
  'node-setup': ['echo hello'],
  'volume-size': [40],
  image: ['amazon-linux-2023'],
  'baked-image': [false],
  images: ['./first.tar'],
  'images-bucket': ['s3://acme/images', { images: './first.tar' }],
  teardown: ['always'],
  ttl: ['30d'],
  protect: [true],
  'logs-of': ['shop'],
  'api-access': ['balancer'],
  balancer: ['none'],
  'balancer-address': ['192.168.10.6', NGINX],
  'balancer-timeout': ['2h', NGINX],
  'load-balancer': ['internet-facing', { 'allowed-cidrs': '192.0.2.0/24' }],
  'allowed-cidrs': ['192.0.2.0/24'],
  expose: [80],
  'expose-cidrs': ['192.0.2.0/24', { expose: 80 }],
  'address-url': ['https://address.example.com'],
  'tls-san': ['api.example.com'],
  'vpc-id': ['vpc-0123456789abcdef0'],
  'subnet-ids': ['subnet-0123456789abcdef0'],
  'security-group-ids': ['sg-0123456789abcdef0'],
  'ports-between-nodes': [9100],
  'create-vpc': [true],
  'vpc-cidr': ['10.60.0.0/16', { 'create-vpc': true }],
  'create-endpoints': [true],
  'min-zones': [2],
  network: ['wan'],
  'health-check': ['classic'],
  'cluster-cidr': ['10.142.0.0/16'],
  'service-cidr': ['10.143.0.0/16'],
  tags: ['team=shop'],
  'instance-profile': ['nodes'],
  'permissions-boundary': [`${ARN}:policy/boundary`],
  'iam-path': ['/shop/'],
  'kms-key': ['arn:aws:kms:eu-west-1:123456789012:key/11111111-2222-3333-4444-555555555555'],
  'metadata-hop-limit': [2],
  'rke2-version': ['v1.34.3+rke2r1'],
  'channel-url': ['https://channels.example.com/v1-release/channels'],
  'artifact-url': ['https://mirror.example.com'],
  'server-taints': ['none'],
  'server-labels': ['team=shop'],
  'agent-labels': ['team=shop'],
  'agent-taints': ['team=shop:PreferNoSchedule'],
  'rke2-config': [{ debug: true }],
  'rke2-server-config': [{ 'etcd-s3': true, 'etcd-s3-bucket': 'acme', 'etcd-s3-region': 'eu-west-1' }],
  'rke2-agent-config': [{ debug: true }],
  registries: ['{mirrors: {example.com: {}}}'],
  'audit-policy': ['{apiVersion: audit.k8s.io/v1, kind: Policy, rules: [{level: Metadata}]}'],
  'pod-security': ['baseline'],
  manifests: ['{apiVersion: v1, kind: Namespace, metadata: {name: shop}}'],
  storage: ['ebs'],
  'cloud-provider': ['aws'],
  join: ['serial'],
  hubble: [false],
  wireguard: [false],
  'cilium-values': [{ debug: { enabled: true } }],
  'backup-to': ['s3://acme'],
  'backup-every': ['6h', BACKUP],
  'backup-keep': [5, BACKUP],
  'restore-from': ['s3://acme/old'],
  'restore-token-file': ['package.json', RESTORE],
  'restore-max-age': ['1d', RESTORE],
  isolate: [false, RESTORE],
}

/** The others say how a step finds the cluster, waits or fails, and apply to each step that has them. */
export const SETTINGS = Object.keys(entries).filter(
  (name) => !entries[name].actions.includes('on-cluster') && !['config', 'hold-on-failure'].includes(name),
)

const IDS =
  /[\w.-]+\.(internal|amazonaws\.com)|\d+(\.\d+){3}(?![\d/])|\b[a-z]+-[0-9a-f]{17}|\d{4}-\d\d-\d\dT[\d:.]+Z|run[=": \\]+\d+/g
const SHOWS_SETTINGS = ['write-manifests', 'write-policies', 'start-first-server', 'install-rke2']

/** What a user could find on the machines, in AWS and in the report. The stored settings prove nothing. */
function describeCluster({ account, machines, time, world }, results, name) {
  const { backups, resources } = observe(account)
  const scripts = results.flatMap((result) => result.scripts)
  const outputs = Object.assign({}, ...results.map((result) => result.outputs))
  const found = {
    machines: machines('shop').map(({ instanceId, tags, ca, members, address, backup, endsAt, ...rest }) => ({
      ...rest,
      team: tags['team'],
      backup: backup && [backup.bucket, backup.everySeconds, backup.keep],
      days: Math.round((endsAt - time.now()) / 86_400_000),
    })),
    resources: resources.map(({ kind }) => kind).sort(Intl.Collator().compare),
    roles: [...world.roles.values()].map(({ path, inline }) => [path, [...inline]]),
    cilium: Object.values(account.fleet.datastores).map(({ ciliumManifest }) => ciliumManifest),
    backups: backups.length,
    files: [
      ...new Set(
        scripts
          .filter((script) => SHOWS_SETTINGS.includes(script.name))
          .map(({ settings: { CILIUM_MANIFEST, NODES, SERVERS, WIREGUARD, ...rest } }) =>
            JSON.stringify(rest),
          ),
      ),
    ].sort(Intl.Collator().compare),
    joins:
      results.flatMap(({ calls }) => calls.filter((call) => call === 'SendCommand join-server')).length > 1 &&
      name === 'join',
    isConnected: Boolean(outputs['kubeconfig-path']),
    verdict: JSON.parse(readFileSync(outputs['report-path'], 'utf8')).verdict,
  }
  return JSON.parse(JSON.stringify(found).replace(IDS, 'ID'))
}

async function withOldCluster({ run }) {
  await run('up old --servers 1 --agents 1 --balancer none --checks api')
  await run('save old --as golden')
  await run('backup old --backup-to s3://acme')
}

/**
 * Starts a cluster with a setting in the config of one step, or of `all`.
 * @param jobs the actions of each job
 */
export async function startWith(name, step, jobs, program?) {
  const [value, needs = {}] = EXAMPLES[name]
  const settings = { ...needs, [name]: value }
  const needsOld = 'restore-from' in needs || ['from', 'restore-from'].includes(name)
  const played = await playAfter(`old: ${needsOld}`, needsOld ? withOldCluster : async () => {}, program)
  if (settings.images) settings.images = withFiles(` ${settings.images}`, played.directory).trim()
  // Only the root action connects by default.
  const access = settings['api-access'] ? '' : '--cluster:api-access none'
  // Another job has to be given the images again.
  const again = needs.images && step !== 'all' ? `--install-cilium:config 'images: ${settings.images}'` : ''
  const options = `${access} ${again} --cluster:checks api --verify-ha:checks api --${step}:config '${stringify(settings)}'`
  const results = []
  await played.inOneRun(async () => {
    for (const job of jobs)
      if (!results.at(-1)?.exitCode) results.push(await played.run(`uses ${job.join('+')} shop ${options}`))
  })
  const { exitCode, errors, text } = results.at(-1)
  const warnings = results.flatMap(({ text }) =>
    text.split('\n').filter((line) => line.startsWith('::warning')),
  )
  return {
    warnings,
    refusal: exitCode ? (text.split('\n').findLast((line) => line.startsWith('::error')) ?? '') : '',
    cluster: exitCode ? { refused: errors[0]?.code } : describeCluster(played, results, name),
  }
}

export const LAYOUTS = { 'one job': [SIX], 'six jobs': SIX.map((step) => [step]) }
