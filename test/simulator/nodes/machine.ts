import { randomUUID } from 'node:crypto'
import { parse } from 'yaml'

/** What etcd has of one cluster. */
export interface Datastore {
  readonly id: string
  /** The hash of its CA. A restored cluster and a copy have that of their original, with its objects. */
  readonly ca: string
  readonly token: string
  /** Missing in the clusters of earlier releases, whose agents have `token`. */
  readonly agentToken?: string
  members: { id: string; name: string; address: string }[]
  nodes: Record<string, KubernetesNode>
  ciliumManifest: string
  /** The version of its first start, which chose the ingress controller. */
  firstVersion?: string
  /** The ids of its PersistentVolumes' EBS volumes, and the DNS names of its Services' load balancers. */
  inAws?: string[]
  /** The ids of those volumes whose reclaim policy is Retain. */
  retained?: string[]
  /** A test may add these, in the form of read-placement.py. */
  workloads?: { pods?: object[]; volumes?: object[]; budgets?: object[]; replicas?: Record<string, number> }
}

interface KubernetesNode {
  /** RKE2 admits no other machine under its name. */
  readonly password: string
  readonly role: 'server' | 'agent'
  /** A kubelet sets labels and taints only when it registers. */
  readonly labels: string[]
  readonly taints: string[]
  address: string
  version: string
  cordoned: boolean
  /** The user has cordoned it. */
  cordonedByHand?: boolean
}

/** What lasts while a machine is off, and what an image has. */
export interface Disk {
  password: string
  installed?: string
  unit?: 'server' | 'agent'
  enabled: boolean
  /** config.yaml */
  config: string
  /** The copy of keep-settings.sh. */
  formerConfig?: string
  /** On one side of a load balancer: its floating address, and those of the servers behind it. */
  balancer?: { floating: string; servers: string[] }
  /** The address through which it joins. */
  through?: string
  datastore?: string
  /** Its data of etcd, with the members that it last heard of. */
  member?: { id: string; known: Datastore['members'] }
  /** Times are in seconds since the epoch: `moved` is the file of move-expiry.sh, `atLaunch` is from the user data. */
  timer: { enabled: boolean; atLaunch: number; moved?: number; graceSeconds: number; hasRun?: boolean }
  artifactsUrl?: string
  /** The machine that pause-node.sh ran on. */
  paused?: string
  pausedAt: Record<string, number>
  resumed?: string
  order?: string
  published?: string
  /** Where its last backup went. */
  lastBackup?: string
  /** The checksums of the manifests that it has applied, by the names of their Addons. */
  addons?: Record<string, string>
  backup?: { bucket: string; folder: string; keep: number; everySeconds: number; record: object }
  /** The place of the snapshot that it has fetched, and what it has restored. */
  fetched?: string
  fetchedKey?: string
  restored?: { place: string; takenAt: number; startedAt: number; endedAt: number; hasList: boolean }
  copies: string[]
  /** The IDs of loaded images, by name. */
  containerImages?: Record<string, string>
  /** The scripts of `node-setup` that have succeeded. */
  setups?: string[]
  /** The directories of local volumes. */
  volumes?: string[]
  givenUp: string[]
  /** What the user had installed on one of their own machines. */
  software?: Software[]
}

export type Software = 'rke2' | 'nginx'

export const emptyDisk = (): Disk => ({
  ...{ password: randomUUID(), enabled: false, config: '', pausedAt: {}, copies: [], givenUp: [] },
  timer: { enabled: false, atLaunch: Number.MAX_SAFE_INTEGER, graceSeconds: 0 },
})

export interface Machine {
  readonly instanceId: string
  readonly address: string
  /** Only the user's own machines have one. */
  readonly hostname?: string
  readonly vpc: string
  readonly disk: Disk
  isOn: boolean
  /** While its timer runs: before this time, in milliseconds since the epoch, that does nothing. */
  timerFrom?: number
  /** RKE2 reads its version and configuration when it starts. */
  rke2?: { version: string; config: Record<string, unknown> }
}

/** All machines of an account. Plain data, so that a fixture can hold them. */
export interface Fleet {
  readonly machines: Record<string, Machine>
  readonly datastores: Record<string, Datastore>
  readonly images: Record<string, { disk: Disk; datastore?: Datastore }>
}

/** As RKE2 reads it: `key+` adds to `key`. */
function readConfig(text: string): Record<string, unknown> {
  const config = {}
  for (const [key, value] of Object.entries(parse(text, { uniqueKeys: false }) ?? {})) {
    const plain = key.replace(/\+$/, '')
    config[plain] = key === plain ? value : [config[plain] ?? [], value].flat()
  }
  return config
}

/** edit-config.sh */
export function editConfig(disk: Disk, { KEYS = '', CONFIG = '' }: Record<string, string>): void {
  const keys = KEYS.split(' ')
  const blocks = disk.config.split(/^(?=["']?[a-z])/m)
  const kept = blocks.filter((block) => !keys.includes(block.replace(/\s*:.*/s, '').replace(/["']/g, '')))
  const added = CONFIG.split(/^(?=["']?[a-z])/m)
  const adds = (block: string) => /^[^:]*\+["']?:/.test(block)
  if (KEYS) disk.config = [...added.filter((block) => !adds(block)), ...kept, ...added.filter(adds)].join('')
}

/** The kubelet exits with a flag whose value it can't parse, and RKE2 never gets ready. */
export const hasBadFlag = ({ disk }: Machine): boolean => disk.config.includes('max-pods=many')

export function startRke2(machine: Machine): void {
  machine.disk.enabled = true
  if (hasBadFlag(machine)) stopRke2(machine)
  else machine.rke2 = { version: machine.disk.installed ?? '', config: readConfig(machine.disk.config) }
}

export function stopRke2(machine: Machine): void {
  machine.disk.enabled = false
  machine.rke2 = undefined
}

export const nodeName = ({ disk }: Machine): string => /^node-name: (.*)$/m.exec(disk.config)?.[1] ?? ''

/** When a machine shuts itself down, in milliseconds since the epoch. */
export const endOf = ({ disk: { timer } }: Machine): number => (timer.moved ?? timer.atLaunch) * 1000

/** How long the timer that a script writes waits after a reboot. */
export const graceOf = (script: string): number => Number(/GRACE_SECONDS=(\d+)/.exec(script)?.[1] ?? 0)

export function startTimer(machine: Machine, now: number): void {
  const { timer } = machine.disk
  machine.timerFrom ??= now + (timer.hasRun ? timer.graceSeconds * 1000 : 0)
  timer.hasRun = true
}

/** timer.sh, if the script has it. A timer that runs goes on as it is. */
export function writeTimer({ disk: { timer } }: Machine, script: string): void {
  if (graceOf(script)) Object.assign(timer, { graceSeconds: graceOf(script), hasRun: true })
}

/** resume.sh */
export function resume(machine: Machine, now: number): void {
  machine.disk.paused = undefined
  machine.disk.timer.enabled = true
  startTimer(machine, now)
  startRke2(machine)
}

/** The machines on which RKE2 runs. */
export const runningOf = ({ machines }: Fleet): Machine[] =>
  Object.values(machines).filter(({ rke2 }) => rke2)
