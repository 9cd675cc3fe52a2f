import { datastoreOf, isMember, readyNodesOf, votersOf } from './kubernetes.ts'
import { type Datastore, editConfig, nodeName, resume, startRke2, stopRke2, writeTimer } from './machine.ts'
import { namesInRanges, type OnMachine, type Scripts, scriptFailure, withApi, wordsOf } from './script.ts'

function removeMember(datastore: Datastore, address: string | undefined): boolean {
  const before = datastore.members.length
  datastore.members = datastore.members.filter((member) => member.address !== address)
  return datastore.members.length < before
}

/** RKE2 removes the member of a server with its Node. */
function deleteNode(datastore: Datastore, name: string): void {
  const node = datastore.nodes[name]
  if (node?.role === 'server') removeMember(datastore, node.address)
  delete datastore.nodes[name]
}

function unready(datastore: Datastore, { fleet }: OnMachine, names: readonly string[], version?: string) {
  const ready = readyNodesOf(fleet, datastore).filter(({ rke2 }) => !version || rke2?.version === version)
  const others = names.filter((name) => !ready.map(nodeName).includes(name))
  return { missing: others.length ? `${others.join(', ')}: not ready` : '' }
}

/** The scripts that add, remove, upgrade and save nodes. */
export const changeScripts: Scripts = {
  'label-nodes': withApi(
    ({ nodes }, { settings }) => {
      const names = wordsOf(settings['NAMES'])
      for (const name of names) nodes[name]?.labels.push(settings['LABEL'] ?? '')
      return { missing: '', absent: names.filter((name) => !nodes[name]) }
    },
    { absent: [] },
  ),
  'edit-config'({ machine, settings }) {
    editConfig(machine.disk, settings)
    return {}
  },
  'relabel-nodes': withApi(({ nodes }, { settings }) => {
    const [wanted, former] = [JSON.parse(settings['WANTED'] ?? ''), JSON.parse(settings['FORMER'] ?? '')]
    const keyOf = (item: string) => item.replace(/=[^:]*/, '')
    for (const name of wordsOf(settings['NAMES']))
      for (const kind of ['labels', 'taints'] as const) {
        const items = nodes[name]?.[kind] ?? []
        const ours = [...former[kind], ...wanted[kind]].map(keyOf)
        items.splice(0, items.length, ...items.filter((item) => !ours.includes(keyOf(item))), ...wanted[kind])
      }
    return { missing: '' }
  }, {}),
  'delete-nodes': withApi(
    (datastore, { settings }) => {
      const deleted = wordsOf(settings['NAMES']).filter((name) => datastore.nodes[name])
      for (const name of deleted) deleteNode(datastore, name)
      return { missing: '', deleted }
    },
    { deleted: [] },
  ),
  'other-nodes': withApi(
    ({ nodes }, { settings }) => {
      const known = wordsOf(settings['NAMES']).map((name) => settings['PREFIX'] + name)
      const others = Object.entries(nodes).filter(([name]) => !known.includes(name))
      return { missing: '', others: others.map(([name, { address }]) => ({ name, address })) }
    },
    { others: [] },
  ),
  'remove-member': withApi((datastore, { settings }) => {
    datastore.members = datastore.members.filter(({ id }) => id !== settings['MEMBER_ID'])
    delete datastore.nodes[settings['NODE_NAME'] ?? '']
    return { by: 'node' }
  }),
  'leave-etcd': withApi((datastore, { settings }) => ({
    left: removeMember(datastore, settings['ADDRESS']),
  })),
  'set-aside-member'({ fleet, machine }) {
    const datastore = datastoreOf(fleet, machine)
    if (!datastore || !machine.disk.member || isMember(datastore, machine)) return { moved: '' }
    stopRke2(machine)
    Object.assign(machine.disk, { member: undefined, datastore: undefined })
    return { moved: '/var/lib/rancher/rke2/server/db/etcd-removed' }
  },
  'find-leader': ({ fleet, machine }) => ({
    address: votersOf(fleet, datastoreOf(fleet, machine))[0]?.address ?? '',
  }),
  'hand-over-leadership': withApi(() => ({ led: false, leader: '' })),
  'uncordon-nodes': withApi(
    ({ nodes }) => {
      const cordoned = Object.entries(nodes).filter(([, node]) => node.cordoned)
      for (const [, node] of cordoned) node.cordoned = false
      return { missing: '', uncordoned: cordoned.map(([name]) => name) }
    },
    { uncordoned: [] },
  ),
  'server-versions': withApi(({ nodes }) =>
    Object.fromEntries(
      Object.entries(nodes).flatMap(([name, { role, version }]) =>
        role === 'server' ? [[name, version]] : [],
      ),
    ),
  ),
  'running-nodes': withApi((datastore, { fleet, machine }) => ({
    leads: votersOf(fleet, datastore)[0] === machine,
    groups: Object.entries(datastore.nodes).map(([name, { version }]) => ({ version, names: [[name]] })),
  })),
  'download-rke2': ({ settings }) => ({ version: settings['RKE2_VERSION'] }),
  'save-snapshot': withApi(() => ({ end: true })),
  'upgrade-rke2'({ machine, settings }) {
    machine.disk.installed = settings['RKE2_VERSION']
    if (machine.disk.order !== settings['ORDER']) {
      editConfig(machine.disk, settings)
      machine.disk.order = settings['ORDER']
      startRke2(machine)
    }
    return { state: machine.rke2 ? 'active' : 'inactive' }
  },
  'keep-settings'({ machine: { disk } }) {
    disk.formerConfig = disk.config
    return {}
  },
  'take-back-settings'({ machine }) {
    machine.disk.config = machine.disk.formerConfig ?? machine.disk.config
    startRke2(machine)
    return {}
  },
  'await-settled': withApi(() => ({ missing: '' }), {}),
  'await-restarted': withApi((datastore, on) => {
    const { NAMES = '{}', VERSION } = on.settings
    return unready(datastore, on, namesInRanges(JSON.parse(NAMES)), VERSION)
  }, {}),
  'find-belongings': withApi((datastore, { fleet, settings }) => {
    const [names, ready] = [wordsOf(settings['NAMES']), readyNodesOf(fleet, datastore).map(nodeName)]
    return {
      ...{ ebsVolumes: [], otherVolumes: [], balancers: [], controllers: [], unreadyPods: [] },
      otherNodes: Object.keys(datastore.nodes).filter((name) => !names.includes(name)),
      unreadyNodes: names.filter((name) => !ready.includes(name)),
    }
  }),
  'pause-node'({ machine, text, settings: { SAVE = '' }, now }) {
    const { disk, instanceId } = machine
    if (disk.resumed === SAVE) throw scriptFailure(`the save ${SAVE} is over`)
    stopRke2(machine)
    disk.paused = instanceId
    disk.pausedAt = { [SAVE]: Math.floor(now / 1000) }
    writeTimer(machine, text)
    disk.timer.enabled = false
    return { paused: true }
  },
  'resume-node'({ machine, settings: { SAVE = '' }, now }) {
    machine.disk.resumed = SAVE
    if (machine.disk.paused) resume(machine, now)
    return { pausedAt: machine.disk.pausedAt[SAVE] ?? 0 }
  },
  'await-resumed': withApi((datastore, on) => unready(datastore, on, wordsOf(on.settings['NAMES'])), {}),
}
