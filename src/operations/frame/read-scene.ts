import type { Context } from '../../context/context.ts'
import { allNodes, type ClusterNode } from '../../decisions/state/nodes.ts'
import type { Scene } from '../../decisions/workloads/problem.ts'
import { loadedImages } from '../../features/container-images/platform/image-lists.ts'
import { currentCloud } from '../../platform/aws/cloud.ts'
import { readWorkloads, type WorkloadQuery } from '../../platform/nodes/read-workloads.ts'

type Reach = Pick<Context, 'aws' | 'runner' | 'signal' | 'nodes' | 'balancer'> & {
  spec: { clusterName: string }
}

// What AWS knows only improves the advice, so it must not hold up the answer of the servers.
const GRACE_MS = 3_000

/** Reads the cluster's workloads, loaded images and exposed ports. @throws UserError if none of the servers answers */
export async function readScene(
  context: Reach & Pick<Context, 'clock'>,
  servers: readonly ClusterNode[],
  query: Omit<WorkloadQuery, 'withTraffic'>,
): Promise<Scene> {
  const { aws, runner, signal, spec, clock } = context
  const known: Pick<Scene, 'loadedImages' | 'exposed' | 'entryNode'> = { loadedImages: [], exposed: [] }
  // The role of a job may lack the rights for these.
  const others = Promise.allSettled([
    loadedImages
      .read(aws.ssm, spec.clusterName)
      .then((images = []) => Object.assign(known, { loadedImages: images.map(({ name }) => name) })),
    readEntries(context).then((entries) => Object.assign(known, entries)),
  ])
  const snapshot = await readWorkloads(runner, servers, { ...query, withTraffic: true }, signal, clock)
  const answered = new AbortController()
  await Promise.race([others, clock.sleep(GRACE_MS, answered.signal)]).finally(() => answered.abort())
  return { ...snapshot, ...known }
}

async function readEntries(context: Reach): Promise<Pick<Scene, 'exposed' | 'entryNode'>> {
  const [nodes, state, entry] = await Promise.all([
    context.nodes().then(allNodes),
    context.balancer().then((balancer) => balancer?.readState(context)),
    currentCloud().findEntryAddress?.(context.spec.clusterName),
  ])
  const targets = state?.exposed ?? []
  return {
    entryNode: nodes.find(({ privateIp }) => privateIp === entry)?.name,
    exposed: [...new Set(targets.map(({ port }) => port))].map((port) => {
      const own = targets.filter((target) => target.port === port)
      return {
        port,
        nodes: nodes.flatMap(({ name, instanceId }) =>
          own.some((one) => one.instanceId === instanceId) ? name : [],
        ),
        isHealthy: own.some((target) => target.state === 'healthy'),
      }
    }),
  }
}
