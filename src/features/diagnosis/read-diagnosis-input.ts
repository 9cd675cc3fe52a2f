import type { Context } from '../../context/context.ts'
import { allNodes, type ClusterNode } from '../../decisions/state/nodes.ts'
import { currentCloud } from '../../platform/aws/cloud.ts'
import { anySignal } from '../../runtime/any-signal.ts'
import { loadedImages } from '../container-images/image-lists.ts'
import type { DiagnosisInput } from './problem.ts'
import { readLinks } from './read-links.ts'
import { readWorkloads, type WorkloadQuery } from './read-workloads.ts'

type SnapshotContext = Pick<Context, 'aws' | 'runner' | 'signal' | 'nodes' | 'balancer'> & {
  spec: { clusterName: string }
}

// The rest only improves the advice, so it must not hold up the snapshot.
const GRACE_MS = 5_000
const LINKS = { namespaces: [], withinSeconds: 10 }

/** Reads the cluster's workloads, their dependencies, loaded images and exposed ports. @throws UserError if none of the servers answers */
export async function readDiagnosisInput(
  context: SnapshotContext & Pick<Context, 'clock'>,
  servers: readonly ClusterNode[],
  query: Omit<WorkloadQuery, 'withTraffic'>,
): Promise<DiagnosisInput> {
  const { aws, runner, signal, spec, clock } = context
  const known: Pick<DiagnosisInput, 'loadedImages' | 'exposed' | 'entryNode' | 'links'> = {
    loadedImages: [],
    exposed: [],
  }
  const answered = new AbortController()
  // The role of a job may lack the rights for these.
  const others = Promise.allSettled([
    loadedImages
      .read(aws.ssm, spec.clusterName)
      .then((images = []) => Object.assign(known, { loadedImages: images.map(({ name }) => name) })),
    readEntries(context).then((entries) => Object.assign(known, entries)),
    readLinks(runner, servers, LINKS, anySignal(signal, answered.signal)).then((links) =>
      Object.assign(known, { links }),
    ),
  ])
  try {
    const snapshot = await readWorkloads(runner, servers, { ...query, withTraffic: true }, signal, clock)
    await Promise.race([others, clock.sleep(GRACE_MS, answered.signal)])
    return { ...snapshot, ...known }
  } finally {
    answered.abort()
  }
}

async function readEntries(context: SnapshotContext): Promise<Pick<DiagnosisInput, 'exposed' | 'entryNode'>> {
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
