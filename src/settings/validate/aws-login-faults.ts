import { type Registries, readRegistries } from '../../decisions/rke2/registries.ts'
import { mergeSettings, serverInput } from '../../decisions/rke2/rke2-settings.ts'
import { isAwsHost } from '../../decisions/values/partitions.ts'
import type { InputError, Settings } from '../table/settings.ts'
import { hasCredentialProvider } from '../values/credential-provider.ts'

/** Settings of RKE2 for S3 and ECR that would only fail in its log, since nothing logs in there. */
export function awsLoginFaults(settings: Partial<Settings>): InputError[] {
  const {
    'rke2-config': rke2Config = {},
    'rke2-server-config': rke2ServerConfig = {},
    'rke2-agent-config': rke2AgentConfig = {},
  } = settings
  const servers = mergeSettings(rke2Config, rke2ServerConfig)
  // The user’s own machines and images may contain credentials.
  const isStandard =
    settings.machines !== 'own' && settings.image !== undefined && !settings.image.startsWith('ami-')
  return [
    ...snapshotFaults(servers, isStandard).map(([key, fault]) => ({
      input: serverInput(rke2ServerConfig, key),
      message: `"${key}" ${fault}`,
    })),
    ...(isStandard && !hasCredentialProvider({ rke2Config, rke2ServerConfig, rke2AgentConfig })
      ? imageFaults(String(servers['system-default-registry'] ?? ''), settings)
      : []),
  ]
}

function snapshotFaults(
  servers: ReturnType<typeof mergeSettings>,
  isStandard: boolean,
): [key: string, fault: string][] {
  const { 'etcd-s3': enabled, 'etcd-s3-bucket': bucket, 'etcd-s3-endpoint': endpoint } = servers
  if (servers['etcd-s3-config-secret']) return []
  if (String(enabled) === 'true' && !bucket)
    return [['etcd-s3', 'needs a bucket. Set etcd-s3-bucket and etcd-s3-region, or etcd-s3-config-secret']]
  if (servers['etcd-s3-access-key']) return []
  if (!bucket || !endpoint || !isStandard || isAwsHost(hostOf(String(endpoint)))) return []
  return [
    [
      'etcd-s3-endpoint',
      `is ${endpoint}, which doesn’t accept the machines’ IAM role. Set etcd-s3-access-key and etcd-s3-secret-key. Or put all S3 settings into a Kubernetes Secret, and name it in etcd-s3-config-secret`,
    ],
  ]
}

const hostOf = (address: string) => address.replace(/^https?:\/\//, '').replace(/[:/].*$/, '')

const ECR = /^\d{12}\.dkr[.-]ecr\b/

function imageFaults(systemRegistry: string, settings: Partial<Settings>): InputError[] {
  const registries = readRegistries(settings.registries ?? '')
  const mirrors = Object.values(registries.mirrors ?? {}).flatMap((mirror) => mirror?.endpoint ?? [])
  const isMissing = (host: string) => ECR.test(host) && !hasLogin(registries, host)
  const remedy = (host: string) =>
    `${host} needs a login. In registries, add configs: { "${host}": { auth: { username: AWS, password: … } } } with the output of aws ecr get-login-password, which is valid for 12 hours`
  return [
    ...[hostOf(systemRegistry)].filter(isMissing).map((host) => ({
      input: serverInput(settings['rke2-server-config'], 'system-default-registry'),
      message: `"system-default-registry": ${remedy(host)}`,
    })),
    ...[...new Set(mirrors.map(hostOf))]
      .filter(isMissing)
      .map((host) => ({ input: 'registries', message: remedy(host) })),
  ]
}

const hasLogin = ({ configs }: Registries, host: string) => Boolean(configs?.[host]?.auth)
