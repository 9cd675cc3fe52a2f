import { concernsOf, describeTrouble, remedyOf } from '../../../../decisions/failures/components.ts'
import { mayPass } from '../../../../decisions/failures/crash-loop.ts'
import type { Concern } from '../../../../decisions/failures/user-settings.ts'
import { CHARTS } from '../../../../decisions/rke2/rke2-charts.ts'
import { distinct } from '../../../../runtime/distinct.ts'
import { formatNames, shorten } from '../../../../runtime/name-ranges.ts'
import { step } from '../../../../runtime/next-step.ts'
import { PATH_NAMES, type PathKind } from '../../report/paths.ts'
import { answers } from '../probes/query-nodes.ts'
import { type CheckProblem, type FailOptions, fail } from '../verdict/check.ts'
import { commonNode, isUnanswered } from './observation.ts'
import { hasLostApi, type PathFailure, type Targets } from './path-scripts.ts'
import { firewalls } from './pod-network.ts'
import type { TriedPaths } from './try-paths.ts'

interface PathDiagnosis extends Pick<FailOptions, 'isFinal' | 'settlesWithin' | 'concerns'> {
  readonly detail: string
  readonly remedy: string
}

/** What the Kubernetes API has reported. `lacksEndpoints` is about the test's Service. */
type Known = Targets & Pick<TriedPaths, 'dnsTrouble'> & { readonly lacksEndpoints: boolean }

/** Without these, the pods of a node work so badly that other checks fail too. */
const ESSENTIAL: readonly PathKind[] = ['pod', 'service', 'dns-pod', 'dns']

/** Whose settings can break a path, if not only Cilium's. */
const CONCERNS: Partial<Record<PathKind, readonly Concern[]>> = {
  api: ['kube-apiserver', 'rke2-cilium'],
  'dns-pod': ['dns', 'policies', 'rke2-cilium'],
  dns: ['dns', 'policies', 'rke2-cilium'],
  'outside-name': ['dns', 'policies', 'rke2-cilium'],
  kubelet: ['kubelet', 'kube-apiserver'],
  'from-api': ['kube-apiserver', 'rke2-cilium'],
}

/** Whether DNS, a kubelet or the API server has answered, with an error other than being busy or starting. */
const isWrongAnswer = ({ path, why }: PathFailure): boolean =>
  ['dns-pod', 'dns', 'kubelet'].includes(path) &&
  !isUnanswered({ why }) &&
  !mayPass(why) &&
  !hasLostApi({ why })

/** A webhook's new pod may still be pulling its image. */
const STARTING_SECONDS = 120

/** One problem for each path that has failed. @param failures without those that others explain */
export function diagnosePaths(
  failures: readonly PathFailure[],
  { targets, pods, results, dnsTrouble }: TriedPaths,
): CheckProblem[] {
  const known = {
    ...targets,
    dnsTrouble,
    lacksEndpoints: answers(results).some(({ answer }) => answer.hasEndpoints === false),
  }
  const endpoints = distinct([
    ...results.flatMap(({ node }) => (node.role === 'server' ? node.name : [])),
    ...(pods.service?.backends ?? []),
    ...targets.dns.endpoints.map(({ node }) => node),
  ])
  return PATH_NAMES.flatMap((path) => {
    const all = failures.filter((failure) => failure.path === path)
    if (!all.length) return []
    const { detail, remedy, ...options } = DIAGNOSES[path](summarize(all), known)
    return fail('paths-broken', detail, remedy, {
      concerns: CONCERNS[path] ?? ['rke2-cilium'],
      ...(all.every(isWrongAnswer) && { isAnswered: true }),
      ...options,
      cause: 'pod',
      on: all.map((one) => [
        one.from,
        ...(one.extension?.nodes ?? []),
        ...(isBalanced(one) ? endpoints : [one.to]),
      ]),
      breaks: ESSENTIAL.includes(path) ? distinct(all.map(({ from }) => from)) : [],
    })
  })
}

/** Whether the request was load-balanced, so that its endpoint may have been on any node. */
const isBalanced = ({ path, to, address }: PathFailure): boolean =>
  path === 'node-port' || (path === 'extension' ? Boolean(to) && !address : !to)

const inOrder = (names: readonly string[]) =>
  distinct(names.filter(Boolean)).toSorted((one, other) => one.localeCompare(other, 'en', { numeric: true }))

/** The failures of one path, as parts of sentences. */
function summarize(all: readonly PathFailure[]) {
  const list = (describe: (one: PathFailure) => string, most = 3) => shorten(inOrder(all.map(describe)), most)
  const common = commonNode(all)
  const from = formatNames(inOrder(all.map((one) => one.from)))
  const to = formatNames(inOrder(all.map((one) => one.to)))
  const others = inOrder(all.flatMap((one) => [one.from, one.to])).filter((name) => name !== common)
  return {
    all,
    list,
    from,
    to,
    between: common ? `between ${common} and other nodes (${formatNames(others)})` : `from ${from} to ${to}`,
    suspect: common ?? 'these nodes',
    where: list(({ address, port }) => `${address}:${port}`),
    protocols: inOrder(all.map(({ protocol }) => protocol)).join(' and '),
    why: list(({ why }) => why, 2),
  }
}
type PathSummary = ReturnType<typeof summarize>

const DROPS = 'cilium-dbg monitor --type drop, in Cilium’s pod there, shows what Cilium drops.'
const SERVICES =
  'Compare cilium-dbg service list, in Cilium’s pod on that node, with kubectl get endpointslices -A, and restart that pod. If the cluster has kube-proxy, check that instead.'
const MASQUERADING =
  'Pod traffic must be masqueraded on the interface by which it leaves the node. If Cilium’s values allow that, check that net.ipv4.ip_forward is 1, and that no firewall drops the pod range.'
const DNS_PODS = 'kubectl -n kube-system get pods -l k8s-app=kube-dns -o wide'
const COREFILE = 'kubectl -n kube-system get configmap rke2-coredns-rke2-coredns -o yaml'

const DIAGNOSES: Readonly<Record<PathKind, (summary: PathSummary, targets: Known) => PathDiagnosis>> = {
  pod: ({ between, protocols, why, suspect }) => ({
    detail: `pods can’t connect over ${protocols} ${between}: ${why}`,
    remedy: `Check the firewall (nft list ruleset), the routes and net.ipv4.ip_forward on ${suspect}. ${DROPS}`,
  }),
  'full-size': diagnoseSize,
  service: ({ from, where, protocols, why }, { lacksEndpoints }) =>
    lacksEndpoints
      ? {
          detail: 'a new Service gets no endpoints although its pods run, so pods can’t reach it',
          remedy:
            'The EndpointSlice controller writes them. Read the log of kube-controller-manager on the server that the leases check names.',
          concerns: ['kube-controller-manager'],
        }
      : {
          detail: `pods on ${from} can’t reach a new Service at ${where} over ${protocols}, although they reach pods: ${why}`,
          remedy: SERVICES,
        },
  'node-port': ({ from, to, where, why }) => ({
    detail: `pods on ${from} reach a Service, but not its NodePort on ${to} (${where}): ${why}`,
    remedy: `Open the NodePort range between the nodes in ${firewalls()}, and check devices and nodePort in Cilium’s values.`,
  }),
  api: diagnoseApi,
  'api-service': ({ from, where, why }, { api }) => ({
    detail: `pods on ${from} can’t use the Service kubernetes at ${where}, ${api.endpoints.length ? 'although they reach each API server' : 'which has no endpoints'}: ${why}`,
    remedy: SERVICES,
  }),
  'dns-pod': diagnoseDnsPod,
  dns: diagnoseResolver,
  node: ({ from, to, where, why }) => ({
    detail: `pods on ${from} can’t reach the kubelet’s port on ${to} (${where}), although their nodes can: ${why}`,
    remedy: MASQUERADING,
  }),
  outside: ({ from, where, why }) => ({
    detail: `pods on ${from} can’t reach ${where} outside the pod network, although their nodes can: ${why}`,
    remedy: MASQUERADING,
  }),
  'outside-name': ({ from, to, list, why }) => ({
    detail: `${to ? `the DNS pods on ${to}` : `pods on ${from}`} can’t resolve outside names such as ${list(({ name = '' }) => name)}, although nodes can: ${why}`,
    remedy: `Check that the DNS pods reach their upstream server, which is set by forward in the Corefile and by RKE2’s resolv-conf: ${COREFILE}.`,
  }),
  'from-node': ({ from, why }) => ({
    detail: `the kubelet on ${from} can’t reach pods on its own node, so their readiness probes fail: ${why}`,
    remedy:
      'Check that node’s route to its pod range (ip route, ip rule), and its firewall (nft list ruleset).',
  }),
  kubelet: ({ all, from, to, why }) => ({
    detail: `the API server on ${from} can’t call the kubelet of ${to}, so kubectl logs or exec fails: ${why}`,
    remedy: all.every(isWrongAnswer)
      ? 'The request was refused, so no packet is lost. Check the kubelet’s arguments, and those of the API server for kubelets.'
      : 'RKE2’s tunnel connects to 127.0.0.1:10250 on that node. Check its firewall, the address and certificates in kubelet-arg, and journalctl -u rke2-server (or rke2-agent).',
  }),
  'from-api': ({ from, to, why }) => ({
    detail: `the API server on ${from} can’t reach pods on ${to}, as it must for webhooks: ${why}`,
    remedy:
      'Check that server’s routes to the pod range (ip route), its firewall, egress-selector-mode, and that NO_PROXY has the pod range.',
  }),
  extension: ({ all, from, list }) => ({
    concerns: [
      // The Service of one of RKE2's charts has that chart's name.
      ...CHARTS.filter((chart) => all.some(({ extension }) => extension?.service.includes(chart))),
      ...(['kube-apiserver', 'admission', 'policies'] as const),
    ],
    ...(all.some(({ extension }) => extension?.pods === 'starting') && { settlesWithin: STARTING_SECONDS }),
    detail: `the API server on ${from} can’t call ${list(describeExtension, 2)}`,
    remedy:
      'Requests that need it fail. Check its Service, pods, certificate and network policies. kubectl describe shows where the object points.',
  }),
}

function describeExtension({ name, to, address, why }: PathFailure): string {
  const atAddress = address && ` at ${address}`
  const onNode = to && ` on ${to}`
  return `${name}${atAddress}${onNode}: ${why}`
}

function diagnoseSize({ all, between, protocols, suspect }: PathSummary): PathDiagnosis {
  const bytes = Math.max(...distinct(all.map((one) => one.bytes ?? 0)))
  const passing = distinct(all.flatMap(({ passingBytes }) => passingBytes || []))
  const smaller = passing.length ? `those of ${Math.min(...passing)} bytes` : 'small ones'
  return {
    detail: `pods lose ${protocols} packets of ${bytes} bytes ${between}, while ${smaller} pass`,
    remedy: `The path’s MTU is below that of the pods. Correct the MTU of the network or the interfaces of ${suspect}, or lower MTU in Cilium’s values and restart the pods.`,
  }
}

function diagnoseApi({ all, from, to, where, why }: PathSummary): PathDiagnosis {
  const target = `the API server ${to && `on ${to} `}at ${where}`
  if (all.every(({ worksFromNode }) => worksFromNode))
    return {
      detail: `pods on ${from} can’t reach ${target}, although their nodes can: ${why}`,
      remedy: `Let the pod range reach TCP 6443 on the servers, in ${firewalls()}, and check that pod traffic is masqueraded.`,
    }
  return {
    detail: `pods on ${from} can’t use ${target}: ${why}`,
    remedy: all.every(({ isOpen }) => isOpen)
      ? 'The port is open. Compare that server’s certificates, clock, and service account key and issuer (kube-apiserver-arg) with those of the others.'
      : 'The Service kubernetes sends requests there. Check that server’s advertise-address and firewall: kubectl get endpointslice kubernetes.',
  }
}

function diagnoseDnsPod(
  { all, from, list, protocols, why }: PathSummary,
  { dnsTrouble }: Known,
): PathDiagnosis {
  const pods = list(({ name, to, address, port }) =>
    name
      ? `${name} on ${to} (${address}:${port})`
      : `${address}:${port}, an endpoint of the DNS Service that names no pod`,
  )
  const detail = `pods on ${from} can’t resolve names over ${protocols} at the DNS pod ${pods}: ${why}`
  if (all.every(isWrongAnswer))
    return {
      detail,
      remedy: `That pod answers. Compare the kubelet’s cluster-domain with the Corefile: ${COREFILE}.`,
    }
  if (!all.every(hasLostApi) || !dnsTrouble) return { detail, remedy: `Read that pod’s log: ${DNS_PODS}.` }
  return {
    detail: `${detail}. Beside it, ${describeTrouble(dnsTrouble)}`,
    remedy: remedyOf(dnsTrouble),
    concerns: concernsOf(dnsTrouble),
    ...(dnsTrouble.isLasting && { isFinal: true }),
  }
}

function diagnoseResolver(
  { all, from, list, protocols, why }: PathSummary,
  { dns, hasDnsCache, dnsTrouble }: Known,
): PathDiagnosis {
  // A commit status is cut off, so the address comes before the nodes.
  const detail = `pods can’t resolve names at ${list(({ address }) => address)}, the name server in their resolv.conf, on ${from} (${protocols}: ${why})`
  if (!dns.endpoints.length && dnsTrouble)
    return {
      detail: `pods can’t resolve names, because ${describeTrouble(dnsTrouble)}`,
      remedy: remedyOf(dnsTrouble),
      concerns: concernsOf(dnsTrouble),
      ...(dnsTrouble.isLasting && { isFinal: true }),
    }
  if (!dns.endpoints.length)
    return {
      detail: `${detail}: ${dns.address ? 'the DNS Service has no ready endpoint' : 'kube-system has no DNS Service'}`,
      remedy: `Check that rke2-coredns is not disabled, and that its Service selects ready pods: ${DNS_PODS}.`,
    }
  if (hasDnsCache)
    return {
      detail,
      remedy:
        'The DNS pods answer. Check the pod of the DNS cache on that node, and the address on which it listens.',
    }
  if (all.some(({ address }) => address === dns.address))
    return {
      detail: `${detail}, although each DNS pod answers`,
      remedy: `Check that the DNS Service has port 53 in both protocols. ${SERVICES}`,
    }
  return {
    detail: `${detail}, but the cluster’s DNS is at ${dns.address}`,
    remedy: `Remove cluster-dns from kubelet-arg, or run a DNS cache at that address. On a running cluster, ${step('upgrade')} applies the change.`,
    isFinal: true,
  }
}
