import * as z from 'zod'
import type { ClusterNode, ClusterNodes } from '../decisions/state/nodes.ts'
import { compareVersions } from '../decisions/values/compare-versions.ts'
import { reportedVersion } from '../decisions/values/version.ts'
import { defineScript } from '../platform/nodes/define-script.ts'
import type { Script } from '../platform/nodes/node-runner.ts'
import body from '../platform/nodes/scripts/rke2/server-versions.sh'
import type { Context } from './context.ts'

const answer = z.record(z.string(), reportedVersion)

/** The version of RKE2 by the name of each server. */
const serverVersions = (withinSeconds: number) =>
  defineScript({
    name: 'server-versions',
    body,
    settings: { WITHIN: String(withinSeconds) },
    answer,
    timeoutSeconds: 30,
  })

/**
 * Returns a context whose servers have the version that runs on them. Their tags have the version that they were launched with, and RKE2 may have
 * been upgraded since. Agents, and servers without a Node, get the version of the oldest server, which a repair installs there.
 * If no API server answers, the versions in the tags are used.
 * @param found the machines, if the caller has just read them
 */
export async function withRunningVersions<Reach extends Pick<Context, 'nodes' | 'runner'>>(
  context: Reach,
  found?: ClusterNodes,
  { mayLackQuorum }: { mayLackQuorum?: boolean | undefined } = {},
): Promise<Reach> {
  // Ten seconds outlast an election of etcd.
  const withinSeconds = mayLackQuorum ? 1 : 10
  const [versions] = await askServers(
    context,
    found ?? (await context.nodes()),
    serverVersions(withinSeconds),
  )
  if (!versions) return context
  const [oldest] = Object.values(versions).filter(Boolean).toSorted(compareVersions)
  const withVersion = (node: ClusterNode) => ({
    ...node,
    rke2Version: versions[node.name] || oldest || node.rke2Version,
  })
  return {
    ...context,
    nodes: async () => {
      const nodes = await context.nodes()
      return { ...nodes, servers: nodes.servers.map(withVersion), agents: nodes.agents.map(withVersion) }
    },
  }
}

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
