import type { Context } from '../context/context.ts'
import { mayBeOffline } from '../decisions/cilium/cilium-agents.ts'
import {
  type ComponentProblem,
  type Components,
  configuredBy,
  findLasting,
  isBusy,
  isDns,
  isRequired,
  lacksPodNetwork,
  SYSTEM_SECONDS,
  sinceDatapath,
} from '../decisions/failures/components.ts'
import { type Crash, isNeeded, watchCrashes } from '../decisions/failures/crash-loop.ts'
import { secondsToProbe } from '../phases/nodes/probe-pace.ts'
import { causeReporter, describeCause } from '../phases/nodes/report-causes.ts'
import { componentFailure, crashFailure } from '../platform/nodes/node-failure.ts'
import { redactSecrets } from '../platform/nodes/redact-secrets.ts'
import { awaitSystem } from '../platform/nodes/system-scripts.ts'
import { throwAll, UserError } from '../runtime/errors.ts'
import { shorten } from '../runtime/name-ranges.ts'
import { thisStep } from '../runtime/next-step.ts'
import { waitFor } from '../runtime/wait-for.ts'
import { INGRESS_PORTS } from '../settings/values/exposed-ports.ts'

/** A Service whose pods are ready answers well within this time. After it, the checks find out why it doesn't. */
const SILENT_SECONDS = 45

const UNKNOWN: Components = { age: 0, quietSeconds: 0, troubles: [] }

/**
 * Waits until DNS answers and what the user has configured is ready, and with `all` for the rest of kube-system. The checks of `profile: quick`
 * end before that, and the user's next step needs it. It stops as soon as waiting is pointless, and then only warns: the checks give the verdict.
 * @returns what is still missing
 * @throws UserError if something that the user has configured won't get ready, if pods get no network, or if something that the cluster or `expose` needs keeps crashing
 */
export async function awaitSystemPods(context: Context, scope: 'dns' | 'all'): Promise<string[]> {
  const { log, runner, spec } = context
  const { servers, agents } = await context.nodes()
  const mayBeAway = agents
    .filter((agent) => agent.state !== 'running' && mayBeOffline(agent, spec))
    .map(({ name }) => name)
  const readyServer = servers.find(({ state }) => state === 'running')
  if (!readyServer) return []
  const needsIngress = spec.expose.some((port) => INGRESS_PORTS.includes(port))
  const configured = configuredBy(spec)
  const ingress = needsIngress ? ' or ingress controller' : ''
  const others = configured.length ? ' or a configured component' : ingress
  const what = scope === 'all' ? 'kube-system' : `the cluster’s DNS${others}`
  const findCertain = watchCrashes()
  const reportCauses = causeReporter(log)
  let troubles: readonly (Crash | ComponentProblem)[] = []
  return waitFor({
    ...context,
    what,
    withinSeconds: SYSTEM_SECONDS,
    next: `Run ${thisStep()} again.`,
    probe: async (secondsLeft) => {
      const withinSeconds = secondsToProbe(secondsLeft, troubles)
      const script = awaitSystem({ scope, withinSeconds, needsIngress, configured })
      const [outcome] = await runner.run(script, [readyServer])
      const silent = { missing: [`a response from ${readyServer.name}`], crashes: [], components: UNKNOWN }
      const { missing, crashes, components: read = UNKNOWN } = outcome?.ok ? outcome.answer : silent
      if (!missing.length) return { done: [] }
      const components = sinceDatapath(read, SYSTEM_SECONDS - secondsLeft)
      const known = components.troubles.filter(({ state }) => state !== 'starting')
      troubles = [...crashes, ...known]
      const needed = findCertain(crashes).find((crash) => isNeeded(crash, needsIngress))
      if (needed) throw crashFailure(needed)
      const lasting = findLasting(components)
      // Any pod on that node would fail in the same way, so one is enough.
      const offNetwork = lasting.find((one) => lacksPodNetwork(one) && !mayBeAway.includes(one.node))
      if (offNetwork) throw podNetworkFailure(offNetwork)
      throwAll(lasting.filter((one) => isRequired(one, components)).map(componentFailure))
      const causes = known.filter(({ name }) => missing.includes(name))
      if (secondsLeft && !isPointless(missing, components)) {
        reportCauses(causes)
        return { notYet: shorten(missing, 3) }
      }
      const until = secondsLeft ? 'and waiting won’t help' : `after ${SYSTEM_SECONDS} s`
      const title = `${what} is not ready ${until}. Still missing: ${missing.join(', ')}`
      log.warning([title, ...causes.map(describeCause)].join('\n  '))
      return { done: missing }
    },
  })
}

const podNetworkFailure = ({ name, node, why }: ComponentProblem) =>
  new UserError(`pods on ${node} can’t get a network, such as that of ${name}: ${redactSecrets(why)}`, {
    code: 'pod-network-missing',
    hint: `Check the CNI configs in /etc/cni/net.d on that node, and the log of its Cilium agent. Then run ${thisStep()} again.`,
    concerns: ['rke2-cilium', 'containerd'],
  })

/** Whether waiting is pointless: DNS is down for good, or nothing that is missing will come by itself. */
function isPointless(missing: readonly string[], components: Components): boolean {
  const lasting = findLasting(components)
  if (lasting.some((one) => isDns(one) && one.isDown)) return true
  const isSilent = (name: string) =>
    !components.troubles.some((one) => one.name === name) &&
    !isBusy(components) &&
    components.quietSeconds >= SILENT_SECONDS
  return missing.every((name) => lasting.some((one) => one.name === name) || isSilent(name))
}
