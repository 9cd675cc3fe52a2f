import { randomBytes } from 'node:crypto'
import { allNodes, type ClusterNode, type ClusterNodes } from '../../../../decisions/state/nodes.ts'
import { BATCH, type Script } from '../../../../platform/nodes/node-runner.ts'
import { batches } from '../../../../runtime/batches.ts'
import { firstLineOf } from '../../../../runtime/errors.ts'
import { formatNames, namesInRanges, rangesOfNames } from '../../../../runtime/name-ranges.ts'
import type { CheckContext } from '../probes/check-context.ts'
import { type NodeAnswer, queryAnyNode, queryNodes } from '../probes/query-nodes.ts'
import { deletePodsScript, LIFETIME_SECONDS, type StartedPods, startPodsScript } from './test-pods-script.ts'

export interface TestPod {
  readonly node: ClusterNode
  readonly address: string
}

export interface TestPods extends Omit<StartedPods, 'addresses' | 'end'> {
  readonly running: readonly TestPod[]
}

/** The namespace whose pods all checks and retries of one verification share. */
export interface TestNamespace {
  readonly name: string
  /** Creates the pods, and waits for none. `start` reports what has failed. */
  create(nodes: ClusterNodes): Promise<void>
  /** Starts the pods that are missing. @param ask runs a script on a server whose API works */
  start(nodes: ClusterNodes, ask: (script: Script<StartedPods>) => Promise<StartedPods>): Promise<TestPods>
  /** Deletes the pods, also after a cancellation. Only warns if that fails, and does nothing unless pods were started. */
  delete(): Promise<void>
}

// A cancelled job is killed after a few seconds, but the server finishes the script anyway.
const CANCELLED_SECONDS = 20

export const newNamespaceName = (): string => `rke2-action-test-${randomBytes(4).toString('hex')}`

/** Creates nothing yet. */
export function testNamespace(
  context: CheckContext,
  {
    name = newNamespaceName(),
    testsPolicy = true,
  }: { name?: string | undefined; testsPolicy?: boolean } = {},
): TestNamespace {
  let servers: readonly ClusterNode[] = []
  let hasStarted = false
  function options() {
    const onOneNode = context.startsPods === false
    // The simulated Cilium has no rules for ports.
    const deniesPort = testsPolicy && !onOneNode && !context.standIns?.().includes('Cilium')
    return { testsPolicy, deniesPort, onOneNode }
  }
  return {
    name,
    async create(nodes) {
      servers = nodes.servers
      hasStarted = true
      const names = allNodes(nodes).map((node) => node.name)
      await queryNodes(context, startPodsScript(name, names, options(), 0), servers.slice(0, 1))
    },
    async start(nodes, ask) {
      servers = nodes.servers
      const usable = allNodes(nodes).filter(({ state }) => state === 'running')
      const stopped = allNodes(nodes).flatMap((node) => (node.state === 'running' ? [] : node.name))
      const names = namesInRanges(rangesOfNames(usable.map((node) => node.name)))
      const { addresses, missing, ...started } = await ask(startPodsScript(name, names, options()))
      hasStarted = true
      const addressOf = new Map(names.map((node, index) => [node, addresses[index]]))
      const off = { state: 'away', why: 'the machine does not run', nodes: stopped } as const
      return {
        ...started,
        missing: stopped.length ? [...missing, off] : missing,
        running: usable
          .map((node) => ({ node, address: addressOf.get(node.name) ?? '' }))
          .filter(({ address }) => address),
      }
    },
    async delete() {
      const { signal, clock, log } = context
      // Without an API this would only wait. The server deletes what it has created once the API is back.
      if (!servers.length || !(hasStarted || signal.aborted)) return
      const limit = signal.aborted && { isCleanup: true, deadline: clock.now() + CANCELLED_SECONDS * 1000 }
      await queryAnyNode(context, { ...deletePodsScript(name), ...limit }, servers).catch((error: unknown) =>
        log.warning(
          `the namespace ${name} may still have test pods. A server deletes it in ${LIFETIME_SECONDS / 60} minutes. Cleanup failed: ${firstLineOf(error)}`,
        ),
      )
    },
  }
}

/** Runs a script on the nodes of these pods. Each command has only the addresses of its own batch. */
export async function queryPods<Answer>(
  context: CheckContext,
  pods: readonly TestPod[],
  scriptFor: (addresses: string[]) => Script<Answer>,
): Promise<NodeAnswer<Answer>[]> {
  const results = batches(pods, BATCH).map((some) => {
    const nodes = some.map(({ node }) => node)
    return queryNodes(context, scriptFor(some.map(({ address }) => address)), nodes)
  })
  return (await Promise.all(results)).flat()
}

/** `no pod can start on pr-42-agent-1: Failed to create pod sandbox …` */
export const describeMissing = ({ state, nodes, why }: TestPods['missing'][number]): string =>
  `${WORDS[state]} ${formatNames(nodes)}: ${why}`

const WORDS = {
  failed: 'no pod can start on',
  'not-created': 'the API can’t create a pod for',
  away: 'no pod can start on',
  full: 'there is no room for a test pod on',
  refused: 'your admission rules prevent a test pod on',
}
