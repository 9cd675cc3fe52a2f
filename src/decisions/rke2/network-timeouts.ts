import { secondsOf } from '../values/go-duration.ts'
import type { Rke2Settings } from './rke2-settings.ts'

/** The links between nodes: one network, several sites, or links that are slow and may be down for a minute. */
export const NETWORKS = ['lan', 'wan', 'edge'] as const
export type NetworkKind = (typeof NETWORKS)[number]

/** Arguments of the programs that RKE2 starts, by the setting of RKE2 that has them. */
type Arguments = Readonly<Record<string, Readonly<Record<string, string>>>>

const CONTROLLERS = 'kube-controller-manager-arg'
const SCHEDULER = 'kube-scheduler-arg'
const CLOUD_CONTROLLER = 'kube-cloud-controller-manager-arg'
const API_SERVER = 'kube-apiserver-arg'
const KUBELET = 'kubelet-arg'
const ETCD = 'etcd-arg'

/** What applies without any argument: k3s, pkg/etcd/etcd.go; Kubernetes, staging/src/k8s.io/component-base and pkg/kubelet. */
const LEASE = {
  'leader-elect-lease-duration': '15s',
  'leader-elect-renew-deadline': '10s',
  'leader-elect-retry-period': '2s',
}
const USUAL: Arguments = {
  [ETCD]: { 'heartbeat-interval': '500', 'election-timeout': '5000' },
  [CONTROLLERS]: { ...LEASE, 'node-monitor-grace-period': '50s' },
  [SCHEDULER]: LEASE,
  [CLOUD_CONTROLLER]: LEASE,
  [KUBELET]: { 'node-status-update-frequency': '10s' },
}

// Twice the time for a new etcd leader, as a lost packet delays several heartbeats. RKE2's heartbeat of 500 ms is right for round trips of
// up to 500 ms (etcd, "Tuning"). Controllers keep their leases during etcd's election.
export const PATIENT_LEASE = {
  'leader-elect-lease-duration': '30s',
  'leader-elect-renew-deadline': '20s',
  'leader-elect-retry-period': '4s',
}
const PATIENT: Arguments = {
  [ETCD]: { 'election-timeout': '10000' },
  [CONTROLLERS]: { ...PATIENT_LEASE, 'node-monitor-grace-period': '80s' },
  [SCHEDULER]: PATIENT_LEASE,
  [CLOUD_CONTROLLER]: PATIENT_LEASE,
}

const PRESETS: Readonly<Record<NetworkKind, Arguments>> = {
  lan: {},
  wan: PATIENT,
  edge: {
    ...PATIENT,
    // Covers an outage of 60 s, and up to 45 s more until a kubelet gives up its dead connection (client-go, HTTP/2 health checks).
    [CONTROLLERS]: { ...PATIENT_LEASE, 'node-monitor-grace-period': '120s' },
    // Pods on a machine that can't be reached still run. They are replaced after 15 minutes instead of 5.
    [API_SERVER]: {
      'default-not-ready-toleration-seconds': '900',
      'default-unreachable-toleration-seconds': '900',
    },
  },
}

const textsOf = (value: Rke2Settings[string] | undefined): string[] =>
  value === undefined ? [] : [value].flat().map(String)

const nameOf = (argument: string) => argument.replace(/^--/, '').replace(/=.*$/s, '')

/** Adds the timeouts for a network to a configuration of servers. An argument that it has already takes precedence. */
export function withTimeouts(config: Rke2Settings, network: NetworkKind): Rke2Settings {
  const added = Object.entries(PRESETS[network]).map(([setting, preset]) => {
    const given = textsOf(config[setting])
    const names = new Set(given.map(nameOf))
    const more = Object.entries(preset).flatMap(([name, value]) =>
      names.has(name) ? [] : `${name}=${value}`,
    )
    return [setting, [...more, ...given]] as const
  })
  return { ...config, ...Object.fromEntries(added) }
}

/**
 * Adds longer leases for servers that share the cores of one machine. A controller exits if it can't renew its lease in time, and
 * the API of such servers can be too slow for the usual 10 s. A component with its own arguments for the election keeps them.
 */
export function withLongerLeases(config: Rke2Settings): Rke2Settings {
  const lease = Object.entries(PATIENT_LEASE).map(([name, value]) => `${name}=${value}`)
  const usual = [CONTROLLERS, SCHEDULER, CLOUD_CONTROLLER].filter(
    (setting) => !textsOf(config[setting]).some((argument) => nameOf(argument).startsWith('leader-elect')),
  )
  // With a plus sign, a file in config.yaml.d may still replace the whole list.
  return { ...config, ...Object.fromEntries(usual.map((setting) => [`${setting}+`, lease])) }
}

/**
 * Why the timeouts of a cluster can't work together, one line a reason. With `lan`, only faults that keep a program from starting count.
 * @param config the servers' configuration, without the timeouts for the network
 */
export function timeoutFaults(config: Rke2Settings, network: NetworkKind): string[] {
  const effective = withTimeouts(config, network)
  const argumentOf = (setting: string, name: string) => {
    const own = textsOf(effective[setting]).findLast((argument) => nameOf(argument) === name)
    return own?.replace(/^[^=]*=/, '') ?? USUAL[setting]?.[name] ?? ''
  }
  const seconds = (setting: string, name: string) => secondsOf(argumentOf(setting, name))
  const heartbeat = Number(argumentOf(ETCD, 'heartbeat-interval'))
  const election = Number(argumentOf(ETCD, 'election-timeout'))
  const rules: [boolean, string][] = [
    // etcd, server/embed/config.go
    [
      election < 5 * heartbeat,
      `etcd would fail to start: election-timeout=${election} must be at least 5 times heartbeat-interval=${heartbeat}`,
    ],
    [election > 50_000, `etcd would fail to start: election-timeout=${election} may be at most 50000`],
  ]
  for (const setting of [CONTROLLERS, SCHEDULER, CLOUD_CONTROLLER]) {
    const [lease, renew, retry] = Object.keys(LEASE).map((name) => seconds(setting, name)) as [
      number,
      number,
      number,
    ]
    rules.push(
      // client-go, tools/leaderelection/leaderelection.go
      [
        lease <= renew || renew <= 1.2 * retry,
        `${setting}: the component would fail to start: leader-elect-lease-duration (${lease} s) must be longer than leader-elect-renew-deadline (${renew} s), which must be longer than 1.2 times leader-elect-retry-period (${retry} s)`,
      ],
      [
        network !== 'lan' && renew * 1000 <= election,
        `${setting}: leader-elect-renew-deadline (${renew} s) must be longer than etcd’s election-timeout (${election / 1000} s), or the component restarts whenever etcd elects a new leader`,
      ],
    )
  }
  const grace = seconds(CONTROLLERS, 'node-monitor-grace-period')
  const update = seconds(KUBELET, 'node-status-update-frequency')
  rules.push([
    network !== 'lan' && grace < 4 * update,
    `node-monitor-grace-period (${grace} s) must be at least 4 times the kubelets’ node-status-update-frequency (${update} s), or healthy nodes become NotReady`,
  ])
  return rules.flatMap(([isWrong, message]) => (isWrong ? message : []))
}
