import * as z from 'zod'
import type { ClusterNode, ClusterNodes } from '../decisions/state/nodes.ts'
import { compareVersions } from '../decisions/values/compare-versions.ts'
import { reportedVersion } from '../decisions/values/version.ts'
import { defineScript } from '../platform/nodes/define-script.ts'
import type { Script } from '../platform/nodes/node-runner.ts'
import body from '../platform/nodes/scripts/rke2/server-versions.sh'
import type { Context } from './context.ts'

const answer = z.record(z.string(), reportedVersion)

const serverVersions = (withinSeconds: number) =>
  defineScript({
    name: 'server-versions',
    body,
    settings: { WITHIN: String(withinSeconds) },
    answer,
    timeoutSeconds: 30,
  })

/** The version of RKE2 by the name of each server. */
export type RunningVersions = z.output<typeof answer>

/** Undefined if no API server answers. */
export async function readVersions(
  context: Pick<Context, 'runner'>,
  nodes: ClusterNodes,
  { mayLackQuorum = false } = {},
): Promise<RunningVersions | undefined> {
  // Ten seconds outlast an election of etcd.
  const [versions] = await askServers(context, nodes, serverVersions(mayLackQuorum ? 1 : 10))
  return versions
}

/**
 * Gives servers the version that runs on them. Their tags have the version that they were launched with, and RKE2 may have been
 * upgraded since. Agents, and servers without a Node, get the version of the oldest server, which a repair installs there.
 */
export function withVersions(nodes: ClusterNodes, versions: RunningVersions | undefined): ClusterNodes {
  if (!versions) return nodes
  const [oldest] = Object.values(versions).filter(Boolean).toSorted(compareVersions)
  const withVersion = (node: ClusterNode) => ({
    ...node,
    rke2Version: versions[node.name] || oldest || node.rke2Version,
  })
  return { ...nodes, servers: nodes.servers.map(withVersion), agents: nodes.agents.map(withVersion) }
}

export const usingVersions = <Reach extends Pick<Context, 'nodes'>>(
  context: Reach,
  versions: RunningVersions | undefined,
): Reach => ({ ...context, nodes: async () => withVersions(await context.nodes(), versions) })

/** Returns a context whose nodes have the versions that run now. If no API server answers, they have those in their tags. */
export const withRunningVersions = async <Reach extends Pick<Context, 'nodes' | 'runner'>>(
  context: Reach,
): Promise<Reach> => usingVersions(context, await readVersions(context, await context.nodes()))

export const askServers = <Answer>(
  context: Pick<Context, 'runner'>,
  { servers }: ClusterNodes,
  script: Script<Answer>,
): Promise<Answer[]> => askNodes(context, servers, script)

/** The answers of running machines. One that has not registered yet refuses the command. */
export async function askNodes<Answer>(
  { runner }: Pick<Context, 'runner'>,
  nodes: readonly ClusterNode[],
  script: Script<Answer>,
): Promise<Answer[]> {
  const running = nodes.filter(({ state }) => state === 'running')
  const outcomes = running.length ? await runner.run(script, running).catch(() => []) : []
  return outcomes.flatMap((outcome) => (outcome.ok ? [outcome.answer] : []))
}
