import { PATH_NAMES, sourceOfPath } from '../../../src/actions/verify-ha/report/paths.ts'
import { namesInRanges } from '../../../src/runtime/name-ranges.ts'
import { readyNodesOf, votersOf } from './kubernetes.ts'
import { nodeName } from './machine.ts'
import { type Scripts, withApi } from './script.ts'

const podAddress = (node: number, host: number) => `10.${42 + (node >> 8)}.${node % 256}.${host}`

const allWork = (isFromApi: boolean) => () => ({
  tried: PATH_NAMES.filter((path) => (sourceOfPath(path) === 'API server') === isFromApi),
  failed: [],
  end: true,
})

/** The scripts of the test pods. A pod starts on every node that is Ready, and reaches everything. */
export const podScripts: Scripts = {
  'check-pods-start': withApi((datastore, { fleet, settings }) => {
    const ready = new Set(readyNodesOf(fleet, datastore).map(nodeName))
    const names = namesInRanges(JSON.parse(settings['NODES'] ?? '{}'))
    const usable = names.filter((name) => ready.has(name))
    const nodes = names.filter((name) => !ready.has(name)).map((name) => [name])
    return {
      addresses: names.map((name, at) => (ready.has(name) ? podAddress(at, 10) : '')),
      missing: nodes.length ? [{ state: 'away', why: 'the node is not Ready', nodes }] : [],
      isolated: [11, 12].map((host) => ['running', podAddress(0, host)]),
      isolatedOn: usable.at(-1),
      deniesPort: Boolean(settings['OBJECTS']?.includes('"denial"')),
      service: {
        address: '10.43.7.7',
        nodePort: 31_000,
        why: '',
        isBroken: false,
        backends: usable.slice(0, 3),
      },
      end: true,
    }
  }),
  'check-deployment': withApi(() => ({ state: 'running', why: '', end: true })),
  'check-served-ports': withApi(() => ({ served: [], end: true })),
  'check-components': withApi(() => ({ age: 60, quietSeconds: 20, troubles: [], end: true })),
  'check-pods-stop': withApi(() => ({ end: true })),
  'check-pods-answer': () => ({ mtu: 8951, hasContainer: true, end: true }),
  'check-targets': withApi((datastore, { fleet }) => ({
    api: {
      address: '10.43.0.1',
      endpoints: votersOf(fleet, datastore).map(({ address }) => ({
        address,
        port: 6443,
        pod: '',
        node: '',
      })),
    },
    dns: {
      address: '10.43.0.10',
      endpoints: readyNodesOf(fleet, datastore)
        .slice(0, 2)
        .map((node, at) => ({
          address: podAddress(at, 53),
          port: 53,
          pod: `coredns-${at}`,
          node: nodeName(node),
        })),
    },
    ...{ hasDnsCache: false, nodePortAddresses: '', policies: [], end: true },
  })),
  'check-paths': allWork(false),
  'check-api-paths': withApi(allWork(true)),
  'check-drops-start': () => ({ end: true }),
  'check-drops': () => ({ drops: [], addresses: [], end: true }),
  'check-enforcement': () => ({ allowed: true, denied: false, end: true }),
  'check-policies': () => ({ connected: [true, false, false], end: true }),
}
