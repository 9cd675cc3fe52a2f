import { findLasting } from '../../../decisions/failures/components.ts'
import { firstLines, shorten } from '../../../runtime/name-ranges.ts'
import { pluralizeAll } from '../../../runtime/pluralize.ts'
import type { Facts } from './probes/facts.ts'
import { EXEMPT_NAMESPACES, tryOrdinaryPod } from './test-pods/ordinary-pod.ts'
import { describeMissing, type TestPods } from './test-pods/test-pods.ts'
import { isHarmless } from './test-pods/test-pods-script.ts'
import { type Check, fail, notRun, pass, type Verdict, warn } from './verdict/check.ts'

export const pods: Check = {
  name: 'pods',
  claim:
    'A new pod starts on every node, including tainted and cordoned ones, and one of them takes a Deployment’s pod.',
  slow: true,
  settles: true,
  repairable: true,
  concerns: ['kubelet', 'containerd', 'rke2-cilium', 'admission'],
  async run(facts) {
    const started = await facts.testPods()
    const verdict = evaluatePods(started)
    // The simulated RKE2 has no controllers.
    const isSimulated = facts.context.standIns?.().includes('RKE2')
    const isRefused = !started.running.length && started.missing.some(({ state }) => state === 'refused')
    if (verdict.status === 'fail')
      return (await hasLasted(facts, started)) ? { ...verdict, isFinal: true } : verdict
    if (isSimulated || isRefused) return verdict
    const ordinary = await tryOrdinaryPod(facts)
    return ordinary && (ordinary.status === 'fail' || verdict.status === 'pass') ? ordinary : verdict
  },
}

/** Whether the pods of kube-system have long been unable to start on each node whose test pod can't. */
async function hasLasted(facts: Facts, { missing }: TestPods): Promise<boolean> {
  if (missing.some(({ state }) => state !== 'failed')) return false
  // The components check reports an error.
  const lasting = await facts.components().then(findLasting, () => [])
  const blocked = lasting.flatMap(({ state, node, why }) =>
    state === 'blocked' && /sandbox/.test(why) ? node : [],
  )
  return missing.every(({ nodes }) => nodes.every((name) => blocked.includes(name)))
}

export const POD_REMEDIES = {
  failed:
    'These are the kubelet’s words. Read /var/lib/rancher/rke2/agent/logs/kubelet.log and agent/containerd/containerd.log on that node. If they name the network or a CNI plugin, restart Cilium’s pod there, which installs the plugin again.',
  'not-created':
    'If the error names a webhook, repair its Service: kubectl get validatingwebhookconfigurations,mutatingwebhookconfigurations. Otherwise see the etcd and api checks.',
  away: 'See the machines and nodes checks.',
  full: 'Make room for one pod on that node, or raise max-pods in kubelet-arg.',
  refused: EXEMPT_NAMESPACES,
}

export function evaluatePods({ running, missing }: Pick<TestPods, 'running' | 'missing'>): Verdict {
  const evidence = firstLines(missing.map(describeMissing))
  const broken = missing.filter(({ state }) => !isHarmless(state))
  if (broken[0]) {
    const nodes = broken.flatMap((group) => group.nodes)
    return fail('pods-not-started', shorten(broken.map(describeMissing), 2), POD_REMEDIES[broken[0].state], {
      evidence,
      cause: 'pod',
      breaks: nodes,
      // If the API can't write, any server may be the reason.
      on: broken.flatMap((group) =>
        group.state === 'not-created' ? [group.nodes] : group.nodes.map((name) => [name]),
      ),
    })
  }
  if (!missing[0]) return pass(`a pod started on ${pluralizeAll(running.length, 'node')}`)
  const [detail, remedy] = [shorten(evidence, 2), POD_REMEDIES[missing[0].state]]
  return running.length
    ? warn('not-tested', `not tested: ${detail}`, remedy, { evidence, untested: evidence })
    : notRun(detail, remedy)
}
