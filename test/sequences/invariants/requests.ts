import { parse } from 'yaml'
import type { CommandLine } from '../../simulator/command-line.ts'
import type { Seen, SeenMachine } from '../../simulator/observe.ts'
import { millisecondsOf } from '../../simulator/play.ts'
import { BUILDS } from '../../simulator/user-files.ts'

/** What the user has asked of one cluster. */
interface Request {
  /**
   * By setting, the values that it may have. There are several after a command that gave one and did not finish. A setting that nobody
   * gave has none, until a machine shows its default.
   */
  settings: Record<string, string[]>
  /** Whether a command has ever ended with this cluster working. */
  worked: boolean
  /** The rke2-config that the next upgrade has to bring, if the last command that gave one has succeeded. */
  nextConfig?: string
  /** Without stored settings, only the agents' tags have the groups, so with the last agent nothing shows them. */
  groupsOnlyOnAgents?: boolean
  /** As `settings`, the IDs that the image `shop:pr` may have, once a command has loaded one. */
  images?: string[]
  /** As `settings`. */
  protect: boolean[]
}

export type Requests = Readonly<Record<string, Request>>

/** The keys of rke2-config that sequences give. */
const CONFIG_KEYS = ['debug', 'kubelet-arg', 'protect-kernel-defaults']

export const configOf = (config: Record<string, unknown> | undefined): string =>
  JSON.stringify(Object.fromEntries(CONFIG_KEYS.map((key) => [key, ownValues(config?.[key])])))

const ownValues = (value: unknown) => {
  const values = [value ?? []].flat().filter((one) => typeof one === 'boolean' || /^max-pods=/.test(`${one}`))
  return values.length ? values.join() : undefined
}

const labelsOf = ({ config }: SeenMachine) =>
  config &&
  [config['node-label'] ?? []]
    .flat()
    .filter((label) => /^team=/.test(`${label}`))
    .join()

/** The settings that a machine shows. Undefined where it can't tell. */
export function settingsOn(machine: SeenMachine): Record<string, string | undefined> {
  const { role, group, type, volumeSize, config, artifactsUrl, setup = 'none' } = machine
  return {
    ...(group
      ? { [`instance-type of ${group}`]: type }
      : { [`${role}-instance-type`]: type, [`${role}-labels`]: labelsOf(machine) }),
    'volume-size': volumeSize?.toString(),
    'rke2-config': config && configOf(config),
    'node-setup': config && setup,
    'artifact-url': artifactsUrl?.replace(/\/[^/]*$/, ''),
  }
}

/** How many machines there are of each kind: `servers`, and `agents` as `2` or `db:1,web:2`. */
export function sizeOf(machines: readonly SeenMachine[]): Record<string, string> {
  const agents = machines.filter(({ role }) => role === 'agent')
  const groups = [...new Set(agents.map(({ group }) => group ?? ''))].toSorted((a, b) => a.localeCompare(b))
  const counted = groups.map((name) => [name, agents.filter(({ group = '' }) => group === name).length])
  return { servers: String(machines.length - agents.length), agents: groupsText(counted) }
}

const groupsText = (groups: readonly unknown[][]) =>
  groups
    .filter(([, count]) => count)
    .map(([name, count]) => (name ? `${name}:${count}` : count))
    .join() || '0'

export function backupsOn({ backup }: SeenMachine): Record<string, string> {
  if (!backup?.bucket) return {}
  const { bucket, keep, everySeconds } = backup
  return { 'backup-to': `s3://${bucket}`, 'backup-keep': String(keep), 'backup-every': String(everySeconds) }
}

const AS_GIVEN = [
  ...['servers', 'agents', 'server-instance-type', 'agent-instance-type', 'server-labels', 'agent-labels'],
  ...['volume-size', 'artifact-url', 'balancer', 'backup-to', 'backup-keep', 'node-setup'],
]

/** The settings of a command, in the form in which machines show them. */
export function settingsIn({ options }: CommandLine): Record<string, string> {
  const settings = Object.fromEntries(Object.entries(options).filter(([name]) => AS_GIVEN.includes(name)))
  if (options['rke2-config'])
    settings['rke2-config'] = configOf(options['rke2-config'] === 'none' ? {} : parse(options['rke2-config']))
  if (options['backup-every'])
    settings['backup-every'] = String(millisecondsOf(options['backup-every']) / 1000)
  if (!options['node-groups']) return settings
  const groups = parse(options['node-groups'])
  // Machines show the group `agents` as no group.
  settings['agents'] = groupsText(groups.map(({ name, count }) => [name === 'agents' ? '' : name, count]))
  for (const { name, 'instance-type': type } of groups) if (type) settings[`instance-type of ${name}`] = type
  return settings
}

interface Given {
  readonly line: CommandLine
  readonly operation: string
  readonly before: Seen
  readonly exitCode: number | null
}

/** Whether the value has surely replaced the former one. */
function replaces(name: string, { operation, exitCode }: Given): boolean {
  // The six actions remove no machine and restart no node. No run creates a load balancer for nodes that don't know it.
  const isOpen = ['servers', 'agents', 'rke2-config'].includes(name)
  return exitCode === 0 && name !== 'balancer' && (!isOpen || ['up', 'scale', 'upgrade'].includes(operation))
}

/** By group, how many machines a size has. */
export const countsIn = (size: string): Record<string, number> =>
  Object.fromEntries(
    size.split(',').map((part) => [part.replace(/:?\d+$/, ''), Number(part.replace(/.*:/, ''))]),
  )

const sumOf = (size: string) => String(Object.values(countsIn(size)).reduce((sum, count) => sum + count))

/** `agents: 2` leaves two agents in their groups. */
function valuesOf(name: string, value: string, former: readonly string[] = []): string[] {
  const same = name === 'agents' ? former.filter((size) => sumOf(size) === value) : []
  return same.length && former.length === 1 ? same : [...same, value]
}

/** Settings end with the last machine of a cluster, and its protection with its last resource. */
function requestBefore(known: Request | undefined, { line: { cluster }, before }: Given): Request {
  const machines = before.machines.filter((machine) => machine.cluster === cluster)
  if (known && machines.length) {
    const request = structuredClone(known)
    if (request.groupsOnlyOnAgents && !machines.some(({ role }) => role === 'agent'))
      request.settings['agents']?.push(...request.settings['agents'].map(sumOf))
    return request
  }
  const hasLeftovers = before.resources.some((resource) => resource.cluster === cluster)
  return { settings: {}, worked: false, protect: known && hasLeftovers ? [false, ...known.protect] : [false] }
}

function imagesAfter(former: string[] | undefined, { line: { options, words }, exitCode }: Given) {
  const build = BUILDS[options['images'] ?? words[2]]?.id
  if (!build) return former
  return exitCode === 0 ? [build] : former && [...former, build]
}

/** The requests with those of one more command. */
export function withCommand(requests: Requests, given: Given): Requests {
  const { line, operation, before, exitCode } = given
  const { cluster, options } = line
  if (!cluster || exitCode === 2 || operation === 'plan' || options['dry-run']) return requests
  const isNew = !before.machines.some((machine) => machine.cluster === cluster)
  const request = requestBefore(requests[cluster], given)
  for (const [name, value] of Object.entries(settingsIn(line))) {
    const values = valuesOf(name, value, request.settings[name])
    if (isNew || replaces(name, given)) request.settings[name] = values
    else request.settings[name]?.push(...values)
    if (name === 'rke2-config') request.nextConfig = exitCode === 0 ? value : undefined
  }
  request.images = imagesAfter(request.images, given)
  if (options['protect'])
    request.protect = [...(exitCode === 0 ? [] : request.protect), options['protect'] === 'true']
  return { ...requests, [cluster]: request }
}

/** The requests after a cluster has worked: what nobody gave has to stay as it is now. */
export function withDefaults(requests: Requests, cluster: string, { machines, resources }: Seen): Requests {
  const request = requests[cluster]
  const own = machines.filter((machine) => machine.cluster === cluster)
  if (!request || request.worked || !own.length) return requests
  const hasBalancer = resources.some((one) => one.cluster === cluster && one.kind === 'load-balancer')
  const shown = [sizeOf(own), { balancer: hasBalancer ? 'nlb' : 'none' }, ...own.map(settingsOn)]
  const defaults: Request['settings'] = {}
  for (const [name, value] of shown.flatMap(Object.entries))
    if (value !== undefined) defaults[name] = [...(defaults[name] ?? []), value]
  return {
    ...requests,
    [cluster]: { ...request, worked: true, settings: { ...defaults, ...request.settings } },
  }
}
