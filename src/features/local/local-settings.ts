import { readRegistries } from '../../decisions/rke2/registries.ts'
import { contains } from '../../decisions/values/cidr.ts'
import { isPrivateHost } from '../../decisions/values/private-host.ts'
import { compact } from '../../runtime/compact.ts'
import type { InputError, Settings } from '../../settings/table/settings.ts'
import type { ClusterSpec } from '../../settings/table/spec.ts'
import { commandLines, scriptFaults } from '../../settings/validate/setup-faults.ts'
import { nodeGroups } from '../../settings/values/agent-groups.ts'
import { setupScript } from '../../settings/values/node-setup.ts'

type LocalValues = Readonly<Record<string, unknown>>

/** Defaults, as a user would type them, that fit a runner with 2 cores and 8 GB. Its kernel may lack WireGuard. */
const LOCAL_DEFAULTS = { servers: '1', agents: '0', profile: 'local', wireguard: 'false' } as const

/** The defaults for a new cluster with real RKE2 on the local cloud, without those that the user has set. */
export function localDefaults(isSet: (input: string) => boolean): Record<string, string> {
  const replaced = [
    ...(isSet('from') ? ['servers', 'agents'] : []),
    ...(isSet('node-groups') ? ['agents'] : []),
  ]
  return Object.fromEntries(
    Object.entries(LOCAL_DEFAULTS).filter(([input]) => !isSet(input) && !replaced.includes(input)),
  )
}

/** With these, a node can't use the layers that the release's own containerd has unpacked for overlayfs, or needs them packed. */
const NEEDS_ARCHIVES = ['snapshotter', 'runtime-image', 'container-runtime-endpoint', 'embedded-registry']

/** The settings with which nodes can't share one installation of RKE2. */
export const preinstallFaults = (spec: ClusterSpec): InputError[] =>
  Object.entries({
    'rke2-config': spec.rke2Config,
    'rke2-server-config': spec.rke2ServerConfig,
    'rke2-agent-config': spec.rke2AgentConfig,
  }).flatMap(([input, config]) =>
    NEEDS_ARCHIVES.filter((key) => config[key]).map((key) => ({
      input,
      message: `${key} can’t be set now, because the nodes of this local cloud share one installation of RKE2. Set it when you start the local cloud`,
    })),
  )

export const OF_SIZE = [
  'server-instance-type',
  'agent-instance-type',
  'agent-capacity-type',
  'volume-size',
  'image',
] as const
export const OF_ACCOUNT = [
  'vpc-id',
  'subnet-ids',
  'security-group-ids',
  'instance-profile',
  'permissions-boundary',
  'kms-key',
  'images-bucket',
] as const
export const OF_ACCESS = ['load-balancer', 'allowed-cidrs', 'expose-cidrs', 'address-url'] as const

/** Why inputs can't apply, and those inputs. `name=value` refuses only that value. */
type Refusals = Readonly<Record<string, readonly (keyof Settings | `${keyof Settings}=${string}`)[]>>

/** Refused only in the step that starts the local cloud. Later steps can create such resources in it first. */
const REFUSED_AT_START: Refusals = {
  'the local cloud starts empty, and has nothing of your AWS account': [
    ...OF_ACCOUNT,
    'from',
    'backup-to',
    'backup-every',
    'backup-keep',
  ],
}

const SHARED = 'the nodes share this runner’s CPU, memory, disk and operating system'

const REFUSED: Refusals = {
  [SHARED]: OF_SIZE,
  'only this runner reaches the cluster, through the local cloud’s load balancer': [
    'api-access=session',
    'balancer=none',
    ...OF_ACCESS,
  ],
  'the cluster always ends with the job': [
    'teardown=never',
    'teardown=on-failure',
    'protect=true',
    'hold-on-failure',
  ],
  'the nodes download through this runner, which takes its proxy from HTTPS_PROXY': ['node-proxy'],
  'it needs an AWS service that the local cloud lacks': ['storage=ebs', 'cloud-provider=aws'],
  'your own machines can’t reach the local cloud': ['machines=own', 'topology=datacenter', 'topology=edge'],
}

/** The inputs that make no sense with `cloud: local`. @param given what the user has set, also in `config`, not validated */
export const localFaults = (given: LocalValues, { isEmpty }: { isEmpty: boolean }): InputError[] =>
  compact([
    ...Object.entries({ ...REFUSED, ...(isEmpty && REFUSED_AT_START) }).flatMap(([why, rules]) =>
      rules.flatMap((rule) => {
        const [input = '', value] = rule.split('=')
        const isRefused =
          input in given && (value === undefined || String(given[input]).toLowerCase() === value)
        return isRefused
          ? [{ input, message: `${value ?? 'it'} can’t be used with cloud: local, because ${why}` }]
          : []
      }),
    ),
    ...groupFaults(given['node-groups']),
    ...packageFaults(given),
    isEmpty &&
      String(given['restore-from']).startsWith('s3://') && {
        input: 'restore-from',
        message: 'with cloud: local it must be a file. Download the snapshot first',
      },
  ])

/** How `cloud: local` treats an input, for the manual: its other default, and the values that it refuses. */
export function describeLocalInput(input: string): string {
  const refusalsIn = (refusals: Refusals, when = '') =>
    Object.values(refusals)
      .flat()
      .map((rule) => rule.split('='))
      .filter(([name]) => name === input)
      .map(([, value]) => (value === undefined ? `refused${when}` : `\`${value}\` is refused`))
  const fallback = localDefaults(() => false)[input]
  return compact([
    fallback && `default \`${fallback}\``,
    ...refusalsIn(REFUSED),
    ...refusalsIn(REFUSED_AT_START, ' in the step that starts the local cloud'),
    PARTLY_DIFFERENT[input],
  ]).join('; ')
}

/** The keys of a node group that choose its machines on AWS. */
export const MACHINE_KEYS = ['instance-type', 'architecture', 'capacity-type', 'image']

const PARTLY_DIFFERENT: Readonly<Record<string, string>> = {
  'node-groups': `no ${MACHINE_KEYS.map((key) => `\`${key}\``).join(', ')}`,
  'node-setup': 'can’t install packages',
  'api-access': 'default `balancer`',
  'restore-from': 'must be a file in the step that starts the local cloud',
  expose: 'ports answer on localhost, and `8080:80` chooses the local port',
}

const groupFaults = (groups: unknown): InputError[] =>
  (nodeGroups.safeParse(groups).data ?? []).flatMap((group) =>
    MACHINE_KEYS.filter((key) => key in group).map((key) => ({
      input: 'node-groups',
      message: `${group.name}: ${key} can’t be used with cloud: local, because ${SHARED}`,
    })),
  )

const INSTALLS = /^(?:sudo +|\w+=\S+ +)*(apt-get|apt|dnf|yum|zypper) (?:.* )?install /
// With a condition or an alternative, the script may be meant for both clouds.
const BRANCHES = /^\s*(if|case|\[+|test|command|which|set \+e)(\s|$)|\|\|/

const packageFaults = (given: LocalValues): InputError[] =>
  scriptFaults(
    {
      'node-setup': setupScript.safeParse(given['node-setup']).data ?? '',
      'node-groups': nodeGroups.safeParse(given['node-groups']).data ?? [],
    },
    (script) => {
      const lines = commandLines(script)
      if (lines.some((line) => BRANCHES.test(line))) return []
      const [program] = lines.flatMap((line) => INSTALLS.exec(line)?.[1] ?? [])
      return [
        program &&
          `${program} can’t install packages with cloud: local, because the nodes use this runner’s programs. Install them on the runner in an earlier step`,
      ]
    },
  )

/** A line for each mirror on the runner or its networks. It is no fault, because containerd then tries the registry itself. */
export function unreachableMirrors(
  spec: Pick<ClusterSpec, 'registries' | 'clusterCidr' | 'serviceCidr'>,
): string[] {
  const isInside = (host: string) =>
    /^[\d.]+$/.test(host)
      ? [spec.clusterCidr, spec.serviceCidr].some((range) => contains(range, `${host}/32`))
      : host.endsWith('.local-cloud.internal')
  const endpoints = Object.values(readRegistries(spec.registries).mirrors ?? {}).flatMap(
    (mirror) => mirror?.endpoint ?? [],
  )
  return [...new Set(endpoints)].flatMap((endpoint) => {
    const [, host = ''] = /\/\/([^/:]*)/.exec(endpoint) ?? []
    // Only Docker's networks resolve the name of a container, such as kind-registry.
    const isPrivate = isPrivateHost(host) || (/^[a-z][\w-]*$/i.test(host) && host !== 'localhost')
    return isPrivate && !isInside(host)
      ? `registries: the nodes can’t reach the mirror ${host}, because the local cloud has no route to this machine or to private networks. To copy images to the nodes, use images`
      : []
  })
}
