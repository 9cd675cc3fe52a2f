import { listNames } from '../../runtime/name-ranges.ts'
import { dependenciesOf, NO_LINKS } from './dependencies.ts'
import { errorsIn, logsOf } from './log-errors.ts'
import { findService, pathOf, selects, serviceNamed } from './look-up.ts'
import type { DiagnosisInput } from './problem.ts'
import { isComplete, type Pod } from './snapshot.ts'

/** Whether a line of a log is about reaching another program. */
export const isAboutNetwork = (line: string): boolean =>
  /conn|time.?out|timed out|deadline|reach|resolv|address|lookup|dial|unavailable|wait|host|dns|notfound|upstream|:\/\//i.test(
    line,
  )

const HOST = '([a-z][a-z0-9-]*(?:\\.[a-z0-9-]+)*)'
// In a URL, before a port, with the cluster's domain, and in the errors of common resolvers.
const ADDRESSES = [
  `://(?:[^\\s/]*@)?${HOST}(?::(\\d+))?(?=[/\\s"',]|: |$)`,
  `(?:^|[\\s="'(])(?!(?:status|code|line|port|pid|errno|error):)${HOST}:(\\d{2,5})\\b`,
  '(?:^|[^\\w.-])((?:[a-z0-9-]+\\.){2,3}svc)\\b',
  `(?:bad address '|: lookup |ENOTFOUND |UnknownHostException: |resolve host: |host name "|in upstream ")${HOST}`,
].map((pattern) => new RegExp(pattern, 'g'))

const addressesIn = (errors: readonly string[]) =>
  errors
    .filter(isAboutNetwork)
    .flatMap((line) => ADDRESSES.flatMap((pattern) => [...line.matchAll(pattern)]))
    .map(([, host = '', port]) => ({ host, port: Number(port) }))

/** Adds the hosts that containers connect to, have in ConfigMaps and Secrets, or name in their errors. */
export const withObservedHosts = (input: DiagnosisInput): DiagnosisInput => ({
  ...input,
  pods: input.pods.map((pod) => {
    const used = dependenciesOf(input, input.links ?? NO_LINKS, pod).flatMap(({ service }) =>
      service ? `${service.name}.${service.namespace}.svc` : [],
    )
    const containers = pod.containers.map((container) => {
      const logged = addressesIn(errorsIn(logsOf(input, pod, container.name))).map(({ host }) => host)
      return { ...container, hosts: [...logged, ...container.hosts, ...used] }
    })
    return { ...pod, containers }
  }),
})

/** Says which Service, or port of one, a pod names that does not exist. Empty if there is none. */
export function describeWrongAddress(input: DiagnosisInput, pod: Pod): string {
  if (!isComplete(input, 'services')) return ''
  const errors = errorsIn(logsOf(input, pod))
  const hasInit = pod.containers.some(({ isInit, ready }) => isInit && !ready)
  // A program that has said what else is wrong may never have used these.
  const configured = pod.containers
    .filter(() => !errors.length || errors.some(isAboutNetwork))
    .flatMap(({ hosts, ready, isInit }) => (ready || (hasInit && !isInit) ? [] : hosts))
  const logged = addressesIn(errors)
  const faults = (logged.length ? logged : configured.map((host) => ({ host, port: 0 }))).map((address) =>
    explainAddress(input, pod, address),
  )
  const fault = faults.find(Boolean)
  return fault ? `${logged.length ? 'Its log' : 'Its command or a variable'} names ${fault}` : ''
}

function explainAddress(
  input: DiagnosisInput,
  pod: Pod,
  { host, port }: { host: string; port: number },
): string {
  const named = serviceNamed(input, host, pod.namespace)
  if (!named) return ''
  const service = findService(input, named.namespace, named.name)
  const name = `the Service ${named.namespace === pod.namespace ? named.name : pathOf(named)}`
  if (!service) return `${name}, which does not exist. ${suggestService(input, named)}`
  const isUnresolved = (line: string) =>
    line.includes(host) && /address|resolv|lookup|unknown.?host|notfound|nxdomain/i.test(line)
  if (
    service.clusterIp === 'None' &&
    selects(service, pod) &&
    !pod.ready &&
    errorsIn(logsOf(input, pod)).some(isUnresolved)
  )
    return `${name}, its own. That gives a pod a name only once it is ready, unless it sets publishNotReadyAddresses.`
  const ports = service.ports.map((own) => own.port)
  const isWrong = port && /\d/.test(service.clusterIp) && !ports.includes(port)
  return isWrong ? `port ${port} of ${name}, which has only ${listNames(ports)}.` : ''
}

/** Says which Services exist, for a name that is not among them. */
export function suggestService(
  { services }: DiagnosisInput,
  wanted: { namespace: string; name: string },
): string {
  if (/^(kube-dns|coredns)$/.test(wanted.name))
    return 'On RKE2, the Service of DNS is rke2-coredns-rke2-coredns in kube-system.'
  const names = services.flatMap(({ namespace, name }) => (namespace === wanted.namespace ? name : []))
  const elsewhere = services.filter(({ name }) => name === wanted.name).map(pathOf)
  const here = names.length
    ? `Services in ${wanted.namespace}: ${listNames(names)}.`
    : `There is no Service in ${wanted.namespace}.`
  return elsewhere.length ? `${here} In other namespaces: ${listNames(elsewhere)}.` : here
}
