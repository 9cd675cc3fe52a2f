import * as z from 'zod'
import { guessTopology } from '../../compat/decisions/applied-settings.ts'
import type { Context } from '../../context/context.ts'
import { askServers } from '../../context/running-versions.ts'
import type { Spent } from '../../decisions/price/cost-so-far.ts'
import { parseSettings } from '../../decisions/settings/kept-settings.ts'
import { OWN_PATH } from '../../decisions/state/names.ts'
import { clusterNodes } from '../../decisions/state/nodes.ts'
import { tagKeys } from '../../decisions/state/tags.ts'
import { compareVersions } from '../../decisions/values/compare-versions.ts'
import { reportedVersion } from '../../decisions/values/version.ts'
import { clustersIn, type FoundCluster, latestTime } from '../../features/expiry/decisions/expiry.ts'
import { targetGroups } from '../../features/load-balancer/phases/balancer-leftovers.ts'
import { findBalancer } from '../../features/load-balancer/platform/find-balancer.ts'
import { roles } from '../../phases/leftovers/access.ts'
import { buckets } from '../../phases/leftovers/buckets.ts'
import { tryFindAll } from '../../phases/leftovers/find-resources.ts'
import { volumes } from '../../phases/leftovers/machines.ts'
import { securityGroups, vpcs } from '../../phases/leftovers/network.ts'
import { costSoFar } from '../../phases/plan/estimate-cost.ts'
import { ignoreErrors } from '../../platform/aws/errors.ts'
import { findInstances } from '../../platform/aws/instances.ts'
import { listParameters, parameterTags } from '../../platform/aws/parameters.ts'
import { readSettings } from '../../platform/aws/settings.ts'
import { findMachines } from '../../platform/machines/find-machines.ts'
import { defineScript, end, pythonProgram } from '../../platform/nodes/define-script.ts'
import { ssmRunner } from '../../platform/nodes/ssm-runner.ts'
import { anySignal } from '../../runtime/any-signal.ts'
import { firstLineOf } from '../../runtime/errors.ts'
import findVersions from './scripts/find-versions.py'

export type ListContext = Pick<Context, 'aws' | 'clock' | 'log' | 'signal'>

/** A cluster of the region. Times are in milliseconds since the epoch, NaN if unknown. */
export interface ListedCluster {
  readonly name: string
  readonly topology: string
  readonly servers: number
  readonly agents: number
  /** How many of its machines are not running. */
  readonly notRunning: number
  /** The newest of `rke2Versions`; empty if it has no servers. */
  readonly rke2Version: string
  /** The versions on all nodes, the oldest first. There are several while an upgrade is not finished. */
  readonly rke2Versions: readonly string[]
  readonly createdAt: number
  /** When a sweep may delete it. */
  readonly endsAt: number
  readonly spent: Spent
  /** The run and repository that created it. */
  readonly run: string
  readonly repository: string
}

/** Every cluster of the region, by name. Changes nothing. */
export async function listClusters(context: ListContext): Promise<ListedCluster[]> {
  const [instances, { found }, oldest] = await Promise.all([
    findInstances(context.aws.ec2, {}),
    // All that a killed run may have left, as far as the role may list it.
    tryFindAll(context.aws, {}, [securityGroups, vpcs, roles, volumes, targetGroups, buckets]),
    findOldestParameters(context),
  ])
  const clusters = clustersIn([...instances, ...found.flatMap(({ resources }) => resources), ...oldest])
  return await Promise.all(
    clusters.map((cluster) => {
      const first = oldest.find(({ tags }) => tags[tagKeys.cluster] === cluster.name)
      return describe(context, cluster, first?.writtenAt ?? Number.NaN)
    }),
  )
}

/**
 * The first parameter of each cluster, with its tags. A cluster has some from its creation, or the invitation of its machines, to its end. A role
 * that only verifies may not list them.
 */
async function findOldestParameters({ aws, log }: ListContext) {
  const found = await listParameters(aws.ssm, OWN_PATH).catch((error: unknown) => {
    log.warning(`could not list clusters without EC2 machines: ${firstLineOf(error)}`)
    return []
  })
  const oldest = new Map<string, (typeof found)[number]>()
  for (const parameter of found.toSorted((a, b) => a.writtenAt - b.writtenAt)) {
    const cluster = CLUSTER_IN_NAME.exec(parameter.name)?.[1]
    if (cluster && !oldest.has(cluster)) oldest.set(cluster, parameter)
  }
  return await Promise.all(
    [...oldest.values()].map(async (one) => ({ ...one, tags: await parameterTags(aws.ssm, one.name) })),
  )
}

// Doesn't match the parameters of leases and saves, whose names also have a dot.
const CLUSTER_IN_NAME = new RegExp(`^${OWN_PATH}(?:settings\\.)?([^/.]+)/`)

async function describe(
  context: ListContext,
  { name, expiresAt, heldUntil, run, repository }: FoundCluster,
  createdAt: number,
): Promise<ListedCluster> {
  const { aws } = context
  const [{ servers, agents, versions }, settings, spent] = await Promise.all([
    nodesOf(context, name),
    ignoreErrors(['AccessDenied'], readSettings(aws.ssm, name)),
    costSoFar(context, name),
  ])
  const { topology } = parseSettings(settings ?? '{}')
  const nodes = [...servers, ...agents]
  return {
    name,
    topology:
      typeof topology === 'string'
        ? topology
        : guessTopology(nodes, (await findBalancer(aws, name)) !== undefined),
    servers: servers.length,
    agents: agents.length,
    notRunning: nodes.filter(({ state }) => state !== 'running').length,
    rke2Version: versions.at(-1) ?? '',
    rke2Versions: versions,
    createdAt,
    endsAt: latestTime(expiresAt, heldUntil),
    spent,
    run,
    repository,
  }
}

// A machine that does not answer must not hold up the list.
const ANSWER_MS = 15_000

const versionsScript = defineScript({
  name: 'find-versions',
  body: pythonProgram(findVersions),
  answer: z.object({ versions: z.array(reportedVersion), end }),
  timeoutSeconds: 30,
})

/** The machines, and the versions that run on them. If no API server answers, the tag of the first server is used. */
async function nodesOf({ aws, clock, signal }: ListContext, cluster: string) {
  const limited = anySignal(signal, AbortSignal.timeout(ANSWER_MS))
  const found = clusterNodes(await findMachines(aws, cluster))
  const runner = ssmRunner({ ssm: aws.ssm, clock, signal: limited })
  const [answer] = await askServers({ runner }, found, versionsScript)
  const tagged = found.servers.slice(0, 1).map(({ rke2Version }) => rke2Version)
  return {
    ...found,
    versions: answer?.versions.length ? answer.versions.filter(Boolean).toSorted(compareVersions) : tagged,
  }
}
