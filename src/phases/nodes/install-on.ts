import { assertSettingsKnown } from '../../actions/provision-nodes/validate-for-version.ts'
import type { Context, ResolvedContext } from '../../context/context.ts'
import { ensureAgentToken } from '../../context/ensure-agent-token.ts'
import { ownerTags } from '../../context/ownership.ts'
import { configText, serverConfig } from '../../decisions/node-config/rke2-config.ts'
import { withLongerLeases } from '../../decisions/rke2/network-timeouts.ts'
import { secretsIn } from '../../decisions/rke2/registries.ts'
import { names } from '../../decisions/state/names.ts'
import type { ClusterNode, Role } from '../../decisions/state/nodes.ts'
import { artifactsUrl } from '../../decisions/values/version.ts'
import { currentCloud } from '../../platform/aws/cloud.ts'
import { ensureSecret, readSecret, replaceSecret } from '../../platform/aws/parameters.ts'
import { answersOf } from '../../platform/nodes/node-failure.ts'
import { fetchRke2, installRke2, writePolicies } from '../../platform/nodes/scripts.ts'
import { manifestBatches } from '../../settings/values/manifests.ts'
import { policyFiles } from '../../settings/values/server-policies.ts'
import { setUpNodes } from './set-up-nodes.ts'

/**
 * Installs RKE2 on nodes from the artifacts that they fetched at boot; nodes that have it are skipped. `wireguard` checks for
 * kernel support first. Only the step that starts the first server always knows whether Cilium encrypts.
 * `startsEtcd` says that the servers start next, so that Cilium's images are held back until their kubelets run.
 */
export async function installOn(
  context: ResolvedContext,
  nodes: readonly ClusterNode[],
  { wireguard = false, startsEtcd = true }: { wireguard?: boolean; startsEtcd?: boolean } = {},
): Promise<void> {
  const { runner, spec } = context
  const [first] = nodes
  if (!first) return
  const version = first.rke2Version
  assertSettingsKnown(spec, version)
  await storeRegistries(context)
  // provision-nodes has done this, unless a workflow went on after its failure.
  await setUpNodes(context, nodes)
  const servers = nodes
    .filter(({ role }) => startsEtcd && role === 'server')
    .map(({ instanceId }) => instanceId)
  const script = installRke2({
    version,
    artifactsUrl: artifactsUrl(spec.artifactUrl, version),
    wireguard,
    servers,
  })
  answersOf(await runner.run(script, nodes))
}

/** Starts the download of RKE2 on nodes whose user data hasn't, so that it runs while the first server starts. */
export async function startDownload(
  { runner, spec }: Context,
  nodes: readonly ClusterNode[],
  version: string,
): Promise<void> {
  answersOf(
    await runner.run(fetchRke2({ version, artifactsUrl: artifactsUrl(spec.artifactUrl, version) }), nodes),
  )
}

/** Stores `registries` in Parameter Store, for the nodes that later runs add. */
export async function storeRegistries(context: ResolvedContext): Promise<void> {
  const { spec, aws, log } = context
  const { registries: value, kmsKey } = spec
  if (!value) return
  for (const secret of secretsIn(value)) log.secret(secret)
  const name = names.registries(spec.clusterName)
  const stored = await readSecret(aws.ssm, name)
  if (stored === value) return
  if (stored === undefined) {
    const tags = await ownerTags(context)
    const description = 'registries.yaml of an RKE2 cluster'
    await ensureSecret(aws.ssm, { name, value, description, tags, kmsKey })
    return
  }
  await replaceSecret(aws.ssm, { name, value, kmsKey })
}

/** What a starting node needs besides its configuration: the parameters with its tokens, and `registries`. */
export async function secretParameters(context: ResolvedContext, role: Role) {
  const { clusterName: cluster, registries } = context.spec
  await ensureAgentToken(context)
  return {
    ...(role === 'server'
      ? { tokenParameter: names.token(cluster), agentTokenParameter: names.agentToken(cluster) }
      : { tokenParameter: names.agentToken(cluster) }),
    registries,
  }
}

/** Writes the policies of the API server to servers that are about to start. Their configuration names these files. */
export async function storePolicies(
  { spec, runner }: Pick<Context, 'spec' | 'runner'>,
  servers: readonly ClusterNode[],
): Promise<void> {
  for (const files of manifestBatches(policyFiles(spec)))
    answersOf(await runner.run(writePolicies(files), servers))
}

/** The names in the servers' certificates, besides those of `tls-san`. */
export async function certificateNames(context: Context): Promise<(string | undefined)[]> {
  const [balancer, { servers }] = await Promise.all([context.balancer(), context.nodes()])
  return [balancer?.host, ...servers.map(({ dnsName }) => dnsName)]
}

/** `config.yaml` for servers, whose certificates name the load balancer and every server. */
export async function serverConfigText(context: Context, rke2Version: string): Promise<string> {
  const config = serverConfig({ ...context.spec, rke2Version }, ...(await certificateNames(context)))
  const sharesCores = currentCloud().isOnThisMachine && context.spec.servers > 1
  return configText(sharesCores ? withLongerLeases(config) : config)
}
