import { randomBytes, randomInt } from 'node:crypto'
import { type Datastore, type Fleet, type Machine, nodeName, runningOf } from './machine.ts'

// How machines form clusters. Everything happens at once, as soon as it can.

export const datastoreOf = (fleet: Fleet, { disk }: Machine): Datastore | undefined =>
  fleet.datastores[disk.datastore ?? '']

const runningIn = (fleet: Fleet, { id }: Datastore) =>
  runningOf(fleet).filter(({ disk }) => disk.datastore === id)

export const isMember = ({ members }: Datastore, { disk }: Machine): boolean =>
  members.some(({ id }) => id === disk.member?.id)

/** The servers that work; none without a quorum. */
export function votersOf(fleet: Fleet, datastore: Datastore | undefined): Machine[] {
  if (!datastore) return []
  const voters = runningIn(fleet, datastore).filter((machine) => isMember(datastore, machine))
  return voters.length * 2 > datastore.members.length ? voters : []
}

export const isHealthy = (fleet: Fleet, machine: Machine): boolean =>
  votersOf(fleet, datastoreOf(fleet, machine)).includes(machine)

export const readyNodesOf = (fleet: Fleet, datastore: Datastore): Machine[] =>
  runningIn(fleet, datastore).filter(
    (machine) => datastore.nodes[nodeName(machine)]?.password === machine.disk.password,
  )

function addMember(datastore: Datastore, machine: Machine): void {
  const id = String(randomInt(1e12, 1e13))
  datastore.members.push({ id, name: `${nodeName(machine)}-0123abcd`, address: machine.address })
  machine.disk.member = { id, known: [] }
}

export function createDatastore(fleet: Fleet, machine: Machine, from: Partial<Datastore>): void {
  // A key of digits alone would come first in `datastores`, whatever its age.
  const [id, ca] = [`etcd-${randomBytes(4).toString('hex')}`, randomBytes(32).toString('hex')]
  const datastore = { ca, token: '', nodes: {}, ciliumManifest: '', ...from, id, members: [] }
  fleet.datastores[id] = datastore
  machine.disk.datastore = id
  addMember(datastore, machine)
}

function join(fleet: Fleet, machine: Machine): void {
  const { disk, vpc } = machine
  if (disk.member) return
  const near = Object.values(fleet.machines).filter((one) => one.vpc === vpc)
  const side = near.find(
    (one) => one.isOn && one.disk.balancer && one.disk.balancer.floating === disk.through,
  )
  const addresses = side?.disk.balancer?.servers ?? [disk.through]
  const server = near.find((one) => addresses.includes(one.address) && isHealthy(fleet, one))
  const datastore = server && datastoreOf(fleet, server)
  // An agent that has joined trusts any server with the same CA, also one that was restored.
  if (datastore && disk.datastore && fleet.datastores[disk.datastore]?.ca !== datastore.ca) return
  if (!datastore || (datastore.nodes[nodeName(machine)] ?? disk).password !== disk.password) return
  disk.datastore = datastore.id
  if (disk.unit === 'server') addMember(datastore, machine)
}

function register(fleet: Fleet, machine: Machine): void {
  const { disk, rke2, address } = machine
  const datastore = datastoreOf(fleet, machine)
  if (!datastore || !rke2 || !votersOf(fleet, datastore).length) return
  if (disk.member && !isMember(datastore, machine)) return
  if (disk.member) disk.member.known = [...datastore.members]
  const list = (key: string) => [rke2.config[key] ?? []].flat().map(String)
  const node = datastore.nodes[nodeName(machine)] ?? {
    password: disk.password,
    role: disk.unit ?? 'agent',
    labels: list('node-label'),
    taints: list('node-taint'),
    cordoned: false,
  }
  if (node.password === disk.password)
    datastore.nodes[nodeName(machine)] = { ...node, address, version: rke2.version }
}

/** Lets every machine on which RKE2 runs join and register, if it can. */
export function converge(fleet: Fleet): void {
  const running = runningOf(fleet)
  // No node depends on an agent, and a benchmark has a thousand.
  const others = Object.entries(fleet.machines).filter(
    ([, { disk }]) => disk.unit === 'server' || disk.balancer,
  )
  const withoutAgents = { ...fleet, machines: Object.fromEntries(others) }
  for (const machine of running) join(withoutAgents, machine)
  for (const machine of running) register(withoutAgents, machine)
}
