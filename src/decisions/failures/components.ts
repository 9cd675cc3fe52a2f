import * as z from 'zod'
import { compact } from '../../runtime/compact.ts'
import { withoutControlCharacters } from '../../runtime/printable-text.ts'
import { shellWord } from '../../runtime/quote.ts'
import type { ClusterSpec } from '../../settings/table/spec.ts'
import { isCertain, isTimeout, mayPass } from './crash-loop.ts'
import { isPullRefused, schedulingReasons } from './pod-reasons.ts'
import type { Concern } from './user-settings.ts'

const text = z.string().transform(withoutControlCharacters)

const trouble = z.object({
  /** A Deployment, DaemonSet or Job of kube-system. For a manifest, the kind and name of an object, or else the file. */
  name: text,
  /** Only for the Job of a HelmChart outside kube-system. */
  namespace: text.optional(),
  /** The Helm release, if RKE2 installs it. */
  release: text,
  isConfigured: z.boolean(),
  /** Whether none of its pods is ready. */
  isDown: z.boolean(),
  /** Empty unless a pod has one. */
  node: text,
  /**
   * - starting: nothing is known to be wrong
   * - unscheduled, unpulled, crashing: as the words say
   * - blocked: a controller can't create its pod, or the kubelet can't set it up
   * - unready: its probes fail
   * - denied: it doesn't work, and a network policy drops its connections
   * - unapplied: the API refuses an object of a manifest
   * - pending: RKE2 has failed to apply a manifest that the API would accept now
   */
  state: z.enum([
    ...(['starting', 'unscheduled', 'unpulled', 'crashing', 'blocked', 'unready', 'denied'] as const),
    ...(['unapplied', 'pending'] as const),
  ]),
  /** In the words of Helm, the scheduler, the kubelet or the program. */
  why: text,
  /** How often it has crashed. */
  runs: z.number(),
  /** Seconds since the trouble began. */
  age: z.number(),
  /** Seconds for which it was seen to go on after anything else in kube-system has become ready. */
  seconds: z.number(),
})
export type ComponentProblem = z.output<typeof trouble>

/** What lib/components.py reads. */
export const componentsSchema = z.object({
  /** Of the cluster, in seconds. */
  age: z.number(),
  /** Seconds since anything in kube-system has become ready. */
  quietSeconds: z.number(),
  troubles: z.array(trouble),
})
export type Components = z.output<typeof componentsSchema>

/** Longer than any start. An older cluster may have worked, so its state says nothing about its settings. */
const NEW_SECONDS = 3600

export const isNewCluster = ({ age }: Components): boolean => age < NEW_SECONDS

/** How long a start waits for kube-system, in seconds. */
export const SYSTEM_SECONDS = 180

/** The optional workloads of Cilium's chart, by the key of their values. */
const OF_CILIUM: Readonly<Record<string, readonly string[]>> = {
  'hubble-relay': ['hubble', 'relay'],
  'hubble-ui': ['hubble', 'ui'],
  'cilium-envoy': ['envoy'],
  'clustermesh-apiserver': ['clustermesh'],
}

/** The releases and workloads that these settings ask for. The cluster itself tells which charts have a HelmChartConfig. */
export function configuredBy({
  rke2Config,
  rke2ServerConfig,
  ciliumValues,
}: Pick<ClusterSpec, 'rke2Config' | 'rke2ServerConfig' | 'ciliumValues'>): string[] {
  const controllers = [{ ...rke2Config, ...rke2ServerConfig }['ingress-controller'] ?? []].flat()
  const has = (path: readonly string[]) =>
    path.reduce<unknown>((values, key) => Object(values)[key], ciliumValues) !== undefined
  return [
    ...controllers.flatMap((name) => (name === 'none' ? [] : `rke2-${name}`)),
    ...Object.entries(OF_CILIUM).flatMap(([name, path]) => (has(path) ? name : [])),
  ]
}

/**
 * How long a trouble must go on before waiting is pointless, in seconds. A busy machine makes things time out, but it doesn't change what the
 * scheduler, a registry or a policy answers.
 */
function patienceFor(one: ComponentProblem): number {
  const patience: Record<ComponentProblem['state'], number> = {
    starting: Number.POSITIVE_INFINITY,
    unscheduled: 15,
    unpulled: isPullRefused(one.why) ? 15 : 120,
    crashing: isCertain({ runs: one.runs, reason: one.why }) ? 0 : isTimeout(one.why) ? SYSTEM_SECONDS : 60,
    blocked: mayPass(one.why) ? 120 : 30,
    unready: 120,
    denied: 15,
    unapplied: 0,
    // RKE2 tries every 15 s.
    pending: 20,
  }
  return patience[one.state]
}

/** What is still starting may yet free a place, install a CRD, or leave the processor to the others. */
export const isBusy = ({ troubles }: Components): boolean =>
  troubles.some(({ state, age }) => state === 'starting' && age < SYSTEM_SECONDS)

/** The troubles that will not pass by themselves. */
export const findLasting = (components: Components): ComponentProblem[] =>
  components.troubles.filter(
    (one) =>
      one.seconds >= patienceFor(one) &&
      (!isBusy(components) || (one.state === 'crashing' && !patienceFor(one))),
  )

export const isNetwork = ({ name }: ComponentProblem): boolean =>
  ['cilium', 'cilium-operator', 'helm-install-rke2-cilium'].includes(name)

/** Cilium is the first pod that needs the API server and its admission, and the controller manager gives it the node's addresses. */
export const NEEDED_BY_CILIUM: readonly Concern[] = [
  'admission',
  'kube-apiserver',
  'kubelet',
  'kube-controller-manager',
]

/** What keeps Cilium from ever running in a new cluster. Its first start is the slowest of all, so neither probes nor timeouts count. */
export const findNetworkFault = (components: Components): ComponentProblem | undefined =>
  findLasting(components).find(
    (one) =>
      isNetwork(one) &&
      isRequired({ ...one, isConfigured: true }, components) &&
      one.state !== 'unready' &&
      !isTimeout(one.why),
  )

/** A Cilium agent that has crashed often enough, for a reason that waiting doesn't cure. */
export const findCrashingAgent = ({ troubles }: Components): ComponentProblem | undefined =>
  troubles.find(
    ({ name, state, runs, why }) =>
      name === 'cilium' && state === 'crashing' && isCertain({ runs, reason: why }),
  )

/** Whether the kubelet can't set up the network of its pod, in the words of containerd and of the kubelet. */
export const lacksPodNetwork = ({ state, why }: ComponentProblem): boolean =>
  state === 'blocked' && /setup network for sandbox|network is not ready/.test(why)

/** A pod's network times out until Cilium has compiled its datapath. So that only counts for the last `seconds`, in which it had one. */
export const sinceDatapath = (components: Components, seconds: number): Components => ({
  ...components,
  troubles: components.troubles.map((one) =>
    lacksPodNetwork(one) && isTimeout(one.why) ? { ...one, seconds: Math.min(one.seconds, seconds) } : one,
  ),
})

/** Manifests can't hold a Secret, and a later step may add a node without taints. */
function waitsForLaterStep({ state, why }: ComponentProblem): boolean {
  if (state === 'blocked') return /secret "[^"]+" not found/.test(why)
  const reasons = schedulingReasons(why)
    .replace(/^.*?: /, '')
    .split(/, (?=\d)/)
  return state === 'unscheduled' && reasons.every((reason) => /untolerated taint|unschedulable/.test(reason))
}

/** Whether the job fails if this trouble lasts: the settings of a new cluster have asked for something of which nothing works. */
export const isRequired = (one: ComponentProblem, components: Components): boolean =>
  one.isConfigured && one.isDown && isNewCluster(components) && !waitsForLaterStep(one)

export const isManifest = ({ state }: ComponentProblem): boolean =>
  state === 'unapplied' || state === 'pending'

const isJob = ({ name, release }: ComponentProblem) => name === `helm-install-${release}`

/** Whether an object or a chart that the user has given to RKE2 is not installed, and no later step is expected to help. */
export const isUninstalled = (one: ComponentProblem): boolean =>
  isManifest(one) || (isJob(one) && !one.release.startsWith('rke2-') && !waitsForLaterStep(one))

export const isDns = ({ name }: Pick<ComponentProblem, 'name'>): boolean => name.endsWith('rke2-coredns')

/** What is missing, as users know it. */
export const subjectOf = (one: ComponentProblem): string => (isJob(one) ? one.release : one.name)

/** `rke2-traefik is not installed: Error: …` */
export function describeTrouble(one: ComponentProblem): string {
  const why = one.state === 'unscheduled' ? schedulingReasons(one.why) : one.why
  if (isManifest(one)) return `RKE2 can’t apply ${one.name}: ${why}`
  if (isJob(one)) return `the chart ${one.release} is not installed: ${why}`
  const crashes = one.state === 'crashing' ? ' and keeps crashing' : ''
  return `${one.name} ${one.isDown ? 'has no ready pod' : 'lacks a pod'}${crashes}: ${why}`
}

/** The next step. */
export function remedyOf(one: ComponentProblem): string {
  if (isManifest(one))
    return 'Correct that object in manifests. If a later step installs its kind, apply the object in that step instead, and set manifests to the others, or to none.'
  if (one.state === 'denied') return 'Allow that connection, or leave kube-system out of the policy.'
  if (one.state === 'unpulled')
    return 'Check the image’s name, and that nodes reach its registry or a mirror.'
  if (waitsForLaterStep(one)) return 'This is expected if a later step adds what it lacks.'
  if (one.state === 'unscheduled') return 'Give it a node that meets what the scheduler lists.'
  const kubectl = `kubectl -n ${shellWord(one.namespace ?? 'kube-system')}`
  // It may have no pod at all.
  if (one.state === 'blocked') return `For its events, run ${kubectl} events --types=Warning.`
  return isJob(one)
    ? `For Helm’s whole output, run ${kubectl} logs job/${shellWord(one.name)}.`
    : `For its events and log, run ${kubectl} describe pod ${shellWord(one.name)}, and kubectl logs.`
}

/** Whose settings can cause it, the likeliest first. */
export function concernsOf(one: ComponentProblem): Concern[] {
  if (isManifest(one)) return [one.name]
  const beside: Partial<Record<ComponentProblem['state'], Concern[]>> = {
    unscheduled: ['kubelet', 'kube-scheduler'],
    unpulled: ['containerd'],
    // A pod that runs, but doesn't work, often lacks a connection.
    unready: ['rke2-cilium', 'policies', 'kubelet'],
    blocked: /sandbox|network/i.test(one.why) ? ['rke2-cilium', 'containerd'] : ['admission'],
  }
  if (one.state === 'denied') return ['policies', 'rke2-cilium']
  // Its ready pods run with the nodes' settings too. They may still have the chart's earlier values.
  if (!one.isDown && one.state !== 'unscheduled') return compact([one.release])
  const before = isNetwork(one) ? NEEDED_BY_CILIUM : []
  return compact([one.release, isDns(one) && 'dns', ...(beside[one.state] ?? []), ...before])
}
