import * as z from 'zod'
import { crashList } from '../../decisions/failures/crash-loop.ts'
import { LIFETIME_KEYS, type Tags } from '../../decisions/state/tags.ts'
import { compressPython, defineScript, pythonFunction, pythonProgram } from './define-script.ts'
import { withoutComments } from './lib/without-comments.ts'
import type { NodeAddress } from './node-runner.ts'
import { preparationFor } from './prepare-machine.ts'
import deleteNodesBody from './scripts/kubernetes/delete-nodes.sh'
import awaitAgentBody from './scripts/rke2/await-agent.sh'
import awaitServerProgram from './scripts/rke2/await-server.py'
import awaitServerBody from './scripts/rke2/await-server.sh'
import fetchRke2Body from './scripts/rke2/fetch-rke2.sh'
import installRke2Body from './scripts/rke2/install-rke2.sh'
import joinBody from './scripts/rke2/join.sh'
import presetCharts from './scripts/rke2/preset-charts.py'
import publishKubeconfigBody from './scripts/rke2/publish-kubeconfig.sh'
import readyBody from './scripts/rke2/ready.sh'
import removeMemberBody from './scripts/rke2/remove-member.py'
import serverCaHashBody from './scripts/rke2/server-ca-hash.sh'
import startFirstServerBody from './scripts/rke2/start-first-server.sh'
import startServerBody from './scripts/rke2/start-server.sh'
import writeFilesBody from './scripts/rke2/write-files.sh'
import listTroubles from './scripts/shared/list-troubles.py'
import nodeLogsBody from './scripts/shared/node-logs.sh'

/** A secret that a server stores. */
export interface Published {
  readonly parameter: string
  readonly tags: Tags
  readonly kmsKey?: string | undefined
}

/** The settings of a script that stores a parameter. The tags leave out the expiry, which the servers' role may not set. */
export const parameterSettings = ({ parameter, tags, kmsKey = '' }: Published) => ({
  PARAMETER: parameter,
  KMS_KEY: kmsKey,
  TAGS: Object.entries(tags)
    .filter(([key]) => !LIFETIME_KEYS.includes(key))
    .map(([key, value]) => `${key}=${value}`)
    .join('\n'),
})

// A server that is starting is restarted with a new configuration only when it is up.
const START_SECONDS = 300

/** A node, for scripts whose settings differ between nodes. */
export interface NodeIdentity extends NodeAddress {
  privateIp: string
  /** Availability zone; empty for machines outside AWS. */
  zone?: string
}

const identities = (nodes: readonly NodeIdentity[]) =>
  nodes
    .map(({ instanceId, name, privateIp, zone = '' }) => `${instanceId} ${name} ${privateIp} ${zone}`.trim())
    .join('\n')

/** What lib/start-configured.sh needs. */
export interface Configured {
  /** YAML without name, address and token. */
  config: string
  tokenParameter: string
  /** For servers: the parameter with the token that admits agents. */
  agentTokenParameter?: string
  /** The text of registries.yaml; empty without one. */
  registries?: string
}

export const configuredSettings = (nodes: readonly NodeIdentity[], options: Configured) => ({
  NODES: identities(nodes),
  CONFIG: options.config,
  ...preparationFor(options.config),
  TOKEN_PARAMETER: options.tokenParameter,
  AGENT_TOKEN_PARAMETER: options.agentTokenParameter ?? '',
  REGISTRIES: options.registries ?? '',
})

/** Does nothing, but proves that Run Command reaches the node. Fails without Python 3.6 or later. */
export const ready = () =>
  defineScript({
    name: 'ready',
    body: readyBody,
    answer: z.object({ arch: z.string(), os: z.string(), kernel: z.string() }),
    cacheable: true,
  })

export interface Release {
  /** An exact version, not a channel. */
  readonly version: string
  /** URL of the files of that version. */
  readonly artifactsUrl: string
}

export const releaseSettings = ({ version, artifactsUrl }: Release) => ({
  RKE2_VERSION: version,
  ARTIFACTS_URL: artifactsUrl,
})

/**
 * Installs one exact version of RKE2, and downloads what the boot script has not downloaded yet. `artifactsUrl` is the URL of that
 * version. Fails early if the image can't work: it has another node's data, or no WireGuard although that is requested.
 * `servers` has the instance IDs of the nodes that will start etcd.
 */
export const installRke2 = ({
  wireguard = false,
  servers = [],
  ...release
}: Release & { wireguard?: boolean; servers?: readonly string[] }) =>
  defineScript({
    name: 'install-rke2',
    body: installRke2Body,
    answer: z.object({ version: z.string(), fresh: z.boolean() }),
    settings: { ...releaseSettings(release), WIREGUARD: String(wireguard), SERVERS: servers.join(' ') },
    timeoutSeconds: 900,
  })

const started = z.object({ started: z.boolean() })

/** Starts to download what `installRke2` needs, and returns at once. */
export const fetchRke2 = (release: Release) =>
  defineScript({
    name: 'fetch-rke2',
    body: fetchRke2Body,
    answer: started,
    settings: releaseSettings(release),
  })

interface FirstServer extends Configured {
  node: NodeIdentity
  ciliumManifest: string
  /** The StorageClass of a new cluster; empty without one. */
  storageManifest?: string
  /** Values for RKE2's own charts, by chart name. */
  chartValues?: Readonly<Record<string, object>>
  /** Those of them that wait for the charts of their CRDs. */
  orderedCharts?: readonly string[]
}

/** Starts the first server, which creates the cluster. */
export const startFirstServer = (options: FirstServer) =>
  defineScript({
    name: 'start-first-server',
    // Compressed, as users' settings get the rest of this command.
    body: `${pythonFunction('preset_charts', compressPython(presetCharts))}${withoutComments(startFirstServerBody)}`,
    answer: started,
    settings: {
      ...configuredSettings([options.node], options),
      CILIUM_MANIFEST: options.ciliumManifest,
      CHART_VALUES: JSON.stringify(options.chartValues ?? {}),
      ORDERED: (options.orderedCharts ?? []).join(' '),
      STORAGE_MANIFEST: options.storageManifest ?? '',
    },
    timeoutSeconds: START_SECONDS,
  })

type NamedTexts = readonly (readonly [name: string, text: string])[]

const writeFiles = (name: string, files: NamedTexts) =>
  defineScript({
    name,
    body: writeFilesBody,
    answer: z.object({ written: z.number() }),
    settings: {
      FILES: files.map(([file]) => file).join('\n'),
      ...Object.fromEntries(
        files.map(([, text], at) => [`TEXT_${at}`, Buffer.from(text).toString('base64')]),
      ),
    },
  })

/** Writes manifests by file name, for RKE2's first start. */
export const writeManifests = (files: NamedTexts) => writeFiles('write-manifests', files)

/** Writes files that RKE2's configuration names, by path. */
export const writePolicies = (files: NamedTexts) => writeFiles('write-policies', files)

/** Starts RKE2 on existing members where it is stopped. */
export const startServer = () =>
  defineScript({ name: 'start-server', body: startServerBody, answer: started })

interface JoinSettings extends Configured {
  nodes: readonly NodeIdentity[]
  /** Private address of a server that has already joined. */
  through: string
  caHash: string
}

const join = (unit: 'rke2-server' | 'rke2-agent', options: JoinSettings) =>
  defineScript({
    name: unit === 'rke2-server' ? 'join-server' : 'join-agent',
    body: joinBody,
    answer: started,
    settings: {
      UNIT: unit,
      ...configuredSettings(options.nodes, options),
      JOIN_ADDRESS: options.through,
      CA_HASH: options.caHash,
    },
    timeoutSeconds: START_SECONDS,
  })

export const joinServer = (options: JoinSettings) => join('rke2-server', options)
export const joinAgent = (options: JoinSettings) => join('rke2-agent', options)

const serverStatus = z.object({
  name: z.string(),
  /** systemd's ActiveState: active, activating, failed, inactive, unknown … */
  unit: z.string(),
  restarts: z.number(),
  etcd: z.boolean(),
  readyz: z.boolean(),
  voter: z.boolean(),
  /** Whether it has etcd data on its disk, running or not. */
  data: z.boolean(),
  /** How the RKE2 data on its disk doesn't fit the machine's address; empty if it fits. */
  otherData: z.string().default(''),
  /** The container of etcd or the API server that keeps crashing, with its last lines, or its sandbox that fails; else empty. */
  crash: z.string().default(''),
  crashes: crashList,
  tail: z.string(),
  members: z.array(z.object({ id: z.string(), name: z.string(), address: z.string(), learner: z.boolean() })),
})
export type ServerStatus = z.output<typeof serverStatus>

/** Waits until a server is a healthy voter, for at most `withinSeconds`; 0 checks once. */
export const awaitServer = ({ withinSeconds }: { withinSeconds: number }) =>
  defineScript({
    name: 'await-server',
    body: `${pythonFunction('await_server', awaitServerProgram)}${awaitServerBody}`,
    answer: serverStatus,
    settings: { WITHIN: String(withinSeconds) },
    cacheable: withinSeconds === 0,
  })

const agentStatus = z.object({
  unit: z.string(),
  restarts: z.number(),
  /** Whether a server has ever accepted this machine as a node. */
  joined: z.boolean(),
  /** As for a server. */
  otherData: z.string().default(''),
  tail: z.string(),
})
export type AgentStatus = z.output<typeof agentStatus>

/** Waits until an agent is registered, for at most `withinSeconds`; 0 checks once. */
export const awaitAgent = ({ withinSeconds }: { withinSeconds: number }) =>
  defineScript({
    name: 'await-agent',
    body: awaitAgentBody,
    answer: agentStatus,
    settings: { WITHIN: String(withinSeconds) },
    cacheable: withinSeconds === 0,
  })

/** SHA-256 hash of the cluster's CA, in hexadecimal; empty if RKE2 does not create it within `withinSeconds`. */
export const serverCaHash = ({ withinSeconds }: { withinSeconds: number }) =>
  defineScript({
    name: 'server-ca-hash',
    body: serverCaHashBody,
    answer: z.object({ hash: z.string().regex(/^([0-9a-f]{64})?$/) }),
    settings: {
      WITHIN: String(withinSeconds),
    },
  })

/**
 * Deletes the Nodes of deleted machines, so that new machines can use their names. Runs on a server. `deleted` lists them,
 * `missing` says why the API was not ready for it, or which Nodes still exist after `withinSeconds`; empty on success.
 */
export const deleteNodes = (names: readonly string[], withinSeconds = 30) =>
  defineScript({
    name: 'delete-nodes',
    body: deleteNodesBody,
    answer: z.object({ missing: z.string(), deleted: z.array(z.string()) }),
    settings: { NAMES: names.join(' '), WITHIN: String(withinSeconds) },
  })

/**
 * Removes an etcd member whose machine was deleted. Runs on a server. `memberId` is decimal, as in etcd's gateway. Fails if etcd refuses for
 * `withinSeconds`.
 */
export const removeMember = (
  options: { memberId: string; address: string; nodeName: string },
  withinSeconds = 30,
) =>
  defineScript({
    name: 'remove-member',
    body: pythonProgram(removeMemberBody),
    answer: z.object({ by: z.enum(['node', 'etcd']) }),
    settings: {
      MEMBER_ID: options.memberId,
      MEMBER_ADDRESS: options.address,
      NODE_NAME: options.nodeName,
      WITHIN: String(withinSeconds),
    },
  })

/** Stores the kubeconfig in Parameter Store. Runs on a server. `endpoint` is https://NAME:6443. */
export const publishKubeconfig = (options: Published & { endpoint: string; replace?: boolean }) =>
  defineScript({
    name: 'publish-kubeconfig',
    body: publishKubeconfigBody,
    answer: z.object({ fresh: z.boolean() }),
    settings: {
      ENDPOINT: options.endpoint,
      REPLACE: String(options.replace ?? false),
      ...parameterSettings(options),
    },
  })

/** In the output of `nodeLogs`: before it are logs of pods, after it everything else. */
export const NODE_MARK = '==== node'

/** Collects logs and state to read. The text is in the output of the outcome. */
export const nodeLogs = () =>
  defineScript({
    name: 'node-logs',
    body: `${pythonFunction('pod_troubles', listTroubles)}${nodeLogsBody}`,
    answer: z.object({ collected: z.boolean() }),
    settings: { NODE_MARK },
  })
