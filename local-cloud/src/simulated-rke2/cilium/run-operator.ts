import { type Runner, untilStopped } from '../kubelet/runner.ts'
import { type ApiClient, ApiError } from '../kubernetes/api-client.ts'
import { runLeaderElection } from '../kubernetes/leader-election.ts'
import { collectionPath, createIfMissing } from '../kubernetes/resources.ts'
import { type Scale, sleep } from '../timing.ts'
import { customResourceDefinitions } from './custom-resources.ts'

const RETRY_MS = 500

/** Context of an operator, which runs in our kubelet or in a container of RKE2's own chart. */
export interface OperatorHost {
  api(): Promise<ApiClient>
  /** Holder identity for its lease. */
  holder: string
  write(line: string): void
  scale: Scale
  signal: AbortSignal
}

/** Runs cilium-operator in our own kubelet. */
export const runCiliumOperator: Runner = (context) => {
  const state = { ready: false }
  const registered = () => {
    state.ready = true
  }
  const exited = serveOperator({ ...context, holder: context.pod.metadata.name }, registered)
  return { exited, ready: () => state.ready }
}

/**
 * Registers Cilium's CRDs, then holds its lease until it is stopped. Pod addresses come from the nodes' podCIDRs, so there is nothing
 * else to do.
 */
export async function serveOperator(host: OperatorHost, registered: () => void): Promise<number> {
  await registerDefinitions(host)
  registered()
  runLeaderElection(await host.api(), 'cilium-operator-resource-lock', host.holder, host.scale, host.signal)
  return untilStopped(host.signal)
}

async function registerDefinitions({ api, write, signal }: OperatorHost): Promise<void> {
  while (!signal.aborted) {
    try {
      const client = await api()
      for (const definition of customResourceDefinitions()) {
        await createIfMissing(
          client,
          collectionPath('apiextensions.k8s.io/v1', 'CustomResourceDefinition'),
          definition,
        )
        write(`level=info msg="CRD is installed and up-to-date" name=${definition.metadata.name}`)
      }
      return
    } catch (error) {
      if (!(error instanceof ApiError)) throw error
      write(`level=error msg="Unable to register CRDs" error="${error.message}"`)
    }
    await sleep(RETRY_MS)
  }
}
