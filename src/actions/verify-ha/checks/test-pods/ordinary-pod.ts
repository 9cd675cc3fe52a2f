import { isBusy, isNewCluster } from '../../../../decisions/failures/components.ts'
import { schedulingReasons } from '../../../../decisions/failures/pod-reasons.ts'
import { allNodes } from '../../../../decisions/state/nodes.ts'
import type { Facts } from '../probes/facts.ts'
import { permanentTaints } from '../probes/startup-taints.ts'
import { type CheckProblem, fail, warn } from '../verdict/check.ts'
import type { TriedDeployment } from './deployment-script.ts'

export const EXEMPT_NAMESPACES =
  'Exempt namespaces with the label app.kubernetes.io/managed-by=rke2-action from that rule.'

const BROKEN = {
  uncreated: {
    remedy: 'Read the log of kube-controller-manager, on the server that the leases check names.',
    concerns: ['kube-controller-manager', 'admission', 'kube-apiserver'],
  },
  unscheduled: {
    remedy: 'Read the log of kube-scheduler, on the server that the leases check names.',
    concerns: ['kube-scheduler'],
  },
  failed: {
    remedy: 'If the error names a webhook, repair it. Otherwise read the kubelet’s log on that node.',
    concerns: ['kubelet', 'admission', 'containerd'],
  },
}

function notTested(why: string, remedy: string): CheckProblem {
  const gap = `a Deployment, because ${why}`
  return warn('not-tested', `not tested: ${gap}`, remedy, { untested: [gap] })
}

/** Tries a Deployment. If it doesn't fit and every node has a taint, tries again with tolerations, as applications have. */
async function tryDeployment(facts: Facts): Promise<TriedDeployment> {
  const plain = await facts.deployment()
  if (plain.state !== 'full' && plain.state !== 'unschedulable') return plain
  const { everywhere, keys } = permanentTaints((await facts.clusterAtOnce()).taints)
  if (!everywhere) return plain
  const tolerant = await facts.deployment(keys)
  // The script only looks for applications on nodes without taints, so it can't rule out that tainted nodes are just full.
  return tolerant.state === 'unschedulable' ? { ...tolerant, state: 'full' } : tolerant
}

/** Tries one Deployment, because the other test pods bypass the controllers and the scheduler. @returns undefined if its pod can run */
export async function tryOrdinaryPod(facts: Facts): Promise<CheckProblem | undefined> {
  const { state, why } = await tryDeployment(facts)
  if (state === 'running') return undefined
  if (state === 'refused') return notTested(`your admission rules prevent it: ${why}`, EXEMPT_NAMESPACES)
  // The loss of any node may be the reason.
  const on = [allNodes(await facts.nodes()).map(({ name }) => name)]
  if (state !== 'full' && state !== 'unschedulable') {
    const { remedy, concerns } = BROKEN[state]
    return fail('no-ordinary-pod', `no ordinary pod can run: ${why}`, remedy, { on, concerns })
  }
  const components = await facts.components()
  const reasons = schedulingReasons(why)
  const remedy = 'Give the nodes room for applications, or add a node.'
  if (state === 'full' || !isNewCluster(components))
    return notTested(`the cluster is full: ${reasons}`, remedy)
  return fail('no-ordinary-pod', `no ordinary pod can run: ${reasons}`, remedy, {
    on,
    concerns: ['kubelet', 'kube-scheduler', 'cloud-controller-manager'],
    // The Jobs of RKE2's charts free their places when they end, and a new node loses its taints.
    ...(!isBusy(components) && components.quietSeconds >= 15 && { isFinal: true }),
  })
}
