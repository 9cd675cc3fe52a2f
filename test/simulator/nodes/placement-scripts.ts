import { readyNodesOf } from './kubernetes.ts'
import { type Datastore, nodeName } from './machine.ts'
import { type OnMachine, packedFile, type Scripts, withApi, wordsOf } from './script.ts'

function nodesOf(datastore: Datastore, { fleet }: OnMachine) {
  const ready = readyNodesOf(fleet, datastore).map(nodeName)
  return Object.entries(datastore.nodes).map(([name, { labels, taints, cordoned, cordonedByHand }]) => ({
    name,
    ready: ready.includes(name),
    cordoned: cordoned || Boolean(cordonedByHand),
    labels: {
      'kubernetes.io/hostname': name,
      ...Object.fromEntries(labels.map((label) => label.split('='))),
      ...(cordoned && { 'rke2-action/cordoned': 'true' }),
    },
    taints: taints.map((taint) => ({ key: taint.split(/[=:]/)[0], effect: taint.split(':')[1] })),
  }))
}

/** Evicted pods go to the first node without a taint that has their labels. One with `nextFailure` does not start there. */
function evictPods(datastore: Datastore, on: OnMachine, from: string): void {
  const open = nodesOf(datastore, on).filter(
    ({ ready, cordoned, taints }) => ready && !cordoned && !taints.length,
  )
  for (const pod of datastore.workloads?.pods ?? []) {
    if (pod.node !== from) continue
    const selected = Object.entries(pod.nodeSelector ?? {})
    const next = open.find(
      ({ labels }) => !pod.claims && selected.every(([key, value]) => labels[key] === value),
    )
    const failure = next ? pod.nextFailure : 'no nodes are available'
    Object.assign(pod, { node: next?.name, ready: !failure, failure })
  }
}

/** The scripts that look at pods and volumes, and move pods. */
export const placementScripts: Scripts = {
  'move-ebs-controller': () => ({ missing: 'nothing' }),
  'read-placement': withApi((datastore, on) =>
    packedFile(JSON.stringify({ ...datastore.workloads, nodes: nodesOf(datastore, on) })),
  ),
  'find-listed': withApi(({ inAws = [], retained = [], workloads }, { settings }) => ({
    listed: wordsOf(settings['NAMES']).flatMap((name, at) => (inAws.includes(name) ? [at] : [])),
    retained: wordsOf(settings['NAMES']).flatMap((name, at) => (retained.includes(name) ? [at] : [])),
    erased:
      inAws.filter((id) => id.startsWith('vol-') && !retained.includes(id)).length +
      (workloads?.volumes?.length ?? 0),
  })),
  'inspect-volumes': ({ machine, settings: { PATHS = '[]' } }) => ({
    missing: JSON.parse(PATHS).flatMap((path, at) => (machine.disk.volumes?.includes(path) ? [] : [at])),
    empty: [],
  }),
  'drain-node': withApi(
    (datastore, on) => {
      const name = on.settings['NODE'] ?? ''
      const node = datastore.nodes[name]
      if (node && !node.cordonedByHand) node.cordoned = true
      const notReady = nodesOf(datastore, on).some((one) => one.name === name && !one.ready)
      if (!notReady) evictPods(datastore, on, name)
      return { missing: '', gone: !node, notReady, waiting: [], unmanaged: [] }
    },
    { gone: false, waiting: [], unmanaged: [] },
  ),
}
