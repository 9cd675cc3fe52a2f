import * as z from 'zod'
import type { ProxySettings } from '../../decisions/network/proxy-settings.ts'
import type { MachineRole } from '../../decisions/state/nodes.ts'
import { compressPython, defineScript, pythonFunction } from '../../platform/nodes/define-script.ts'
import proxyLibrary from '../../platform/nodes/lib/proxy.sh'
import ssmEndpoint from '../../platform/nodes/scripts/shared/ssm-endpoint.py'
import { exportLines } from '../../runtime/quote.ts'
import { machineFacts } from './machine-facts.ts'
import type { NeededPort } from './needed-ports.ts'
import * as modules from './python-modules.ts'
import agentKeys from './scripts/agent-keys.sh'
import checkMachineProgram from './scripts/check-machine.py'
import checkMachineBody from './scripts/check-machine.sh'
import findRke2Body from './scripts/find-rke2.sh'
import joinBehindProxy from './scripts/join-behind-proxy.sh'
import joinMachineBody from './scripts/join-machine.sh'
import joinMeshBody from './scripts/join-mesh.sh'
import meshLoginProgram from './scripts/mesh-login.py'
import meshLogin from './scripts/mesh-login.sh'
import meshRules from './scripts/mesh-rules.sh'
import meshUnit from './scripts/mesh-unit.sh'
import removeCilium from './scripts/remove-cilium.sh'
import restoreMachineBody from './scripts/restore-machine.sh'
import routeMeshBody from './scripts/route-mesh.sh'
import uninstallRke2 from './scripts/uninstall-rke2.sh'

// Scripts for the user's own machines.

/** What the cluster will add to a machine's network. */
interface NetworkPlan {
  /** CIDR of the network whose address it reports; by default that of the default route. */
  readonly network?: string | undefined
  /** The addresses that machines of the cluster have been given, and keep. */
  readonly knownAddresses?: readonly string[]
  /** For pods, then for Services. */
  readonly ranges?: readonly string[]
  readonly ports?: readonly NeededPort[]
  /** Those that a machine with RKE2 doesn't use yet. */
  readonly newPorts?: readonly NeededPort[]
  readonly floating?: string
}

const listPorts = (ports: readonly NeededPort[]) =>
  ports.map(({ protocol, host, port }) => `${protocol}/${host}/${port}`).join(' ')

/** Describes a machine and changes nothing. */
export const checkMachine = (
  role: MachineRole,
  {
    network = '',
    knownAddresses = [],
    ranges = [],
    ports = [],
    newPorts = [],
    floating = '',
  }: NetworkPlan = {},
) =>
  defineScript({
    name: 'check-machine',
    body: [
      pythonFunction('ssm_url', ssmEndpoint, 'print(ssm_endpoint(os.environ["AWS_SSM_REGION_NAME"]))'),
      pythonFunction('describe_machine', compressPython(checkMachineProgram, modules)),
      checkMachineBody,
    ].join(''),
    settings: {
      ROLE: role,
      NETWORK: network,
      KNOWN_ADDRESSES: knownAddresses.join(' '),
      RANGES: ranges.join(' '),
      PORTS: listPorts(ports),
      NEW_PORTS: listPorts(newPorts),
      FLOATING: floating,
    },
    answer: machineFacts,
  })

/** Says whether a machine has the RKE2 that our scripts installed, or another one. Changes nothing. */
export const findRke2 = () =>
  defineScript({
    name: 'find-rke2',
    body: findRke2Body,
    isPublic: true,
    answer: z.object({ rke2: z.enum(['ours', 'other', 'none']) }),
  })

const withLogin = (body: string) => `${pythonFunction('describe_login', meshLoginProgram)}${body}`

const restored = z.object({
  /** What the cluster left on the machine; empty if it is clean. */
  left: z.array(z.string()),
  /** What stays because it may not be ours, and what the cluster may have left elsewhere. */
  notes: z.array(z.string()).default([]),
})
export type Restored = z.output<typeof restored>

/** Removes what our scripts installed. An RKE2 that they did not install stays. */
export const restoreMachine = () =>
  defineScript({
    name: 'restore-machine',
    body: withLogin(restoreMachineBody),
    // A machine that was refused for its Python must be restored too.
    isPublic: true,
    // They delete data, so they stay out of the library, where any script could name them.
    siblings: {
      'agent-keys': agentKeys,
      'mesh-login': meshLogin,
      'mesh-rules': meshRules,
      'remove-cilium': removeCilium,
      'uninstall-rke2': uninstallRke2,
    },
    answer: restored,
    timeoutSeconds: 600,
  })

interface MeshJoin {
  readonly cluster: string
  readonly region: string
  readonly activation: { readonly id: string; readonly code: string }
}

/** The script that a user runs as root on a machine, to join it to a cluster. It contains the activation code, which is a secret. */
export const joinScript = ({ cluster, region, activation }: MeshJoin): string =>
  `${exportLines({
    CLUSTER: cluster,
    REGION: region,
    ACTIVATION_ID: activation.id,
    ACTIVATION_CODE: activation.code,
  })}${shorten(joinMachineBody.replace('. ./agent-keys.sh', () => agentKeys))}`

/** A parameter has room for 4,096 characters. */
const shorten = (script: string) => script.replace(/^ *(# .*)?\n|^ +/gm, '')

const PART_SIZE = 4096

/** What a machine behind a proxy runs before that script, in parts that each fit a parameter. They end where a line ends. */
export function proxyScriptParts(settings: ProxySettings): string[] {
  const script = `${exportLines(settings)}${shorten(joinBehindProxy.replace('. ./proxy.sh', () => proxyLibrary))}`
  const parts: string[] = []
  for (const line of script.trimEnd().split('\n')) {
    const joined = `${parts.at(-1)}\n${line}`
    if (parts.length && joined.length <= PART_SIZE) parts[parts.length - 1] = joined
    else parts.push(line)
  }
  return parts
}

/** A command that prints the script from its parameters. It needs the AWS CLI and permission to read them. */
export function joinCommand(parameters: readonly string[], region: string): string {
  const print = (name: string) =>
    `aws ssm get-parameter --region ${region} --name ${name} --with-decryption --query Parameter.Value --output text`
  const all = parameters.join(' ')
  return parameters.length === 1 ? print(all) : `for name in ${all}; do ${print('$name')}; done`
}

/** A machine that reaches the others through Tailscale. */
const meshMember = z.object({
  address: z.ipv4(),
  /** Empty in a tailnet without DNS names. The name goes into the certificates of all servers. */
  dnsName: z.hostname().or(z.literal('')),
  /** The machine was in the tailnet before. */
  kept: z.boolean(),
  /** The login of an untagged machine expires. */
  tagged: z.boolean(),
})

/** Installs Tailscale and logs in. `keyParameter` is the name of the parameter with the auth key, or empty. */
export const joinMesh = (options: { keyParameter: string; server: string }) =>
  defineScript({
    name: 'join-mesh',
    body: withLogin(joinMeshBody),
    settings: { KEY_PARAMETER: options.keyParameter, LOGIN_SERVER: options.server },
    siblings: { 'mesh-login': meshLogin },
    answer: meshMember,
    timeoutSeconds: 900,
  })

/** Gives a node in the tailnet its routes and rules, now and at each boot. @param addresses those of all nodes */
export const routeMesh = (clusterCidr: string, addresses: readonly string[]) =>
  defineScript({
    name: 'route-mesh',
    body: withLogin(routeMeshBody),
    settings: { CLUSTER_CIDR: clusterCidr, NODE_ADDRESSES: addresses.join(' ') },
    siblings: { 'mesh-login': meshLogin, 'mesh-rules': meshRules, 'mesh-unit': meshUnit },
    answer: z.object({}),
    timeoutSeconds: 150,
  })
