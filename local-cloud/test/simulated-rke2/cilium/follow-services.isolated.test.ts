import { expect, jest, test } from '@jest/globals'

/** What was given to `nft -f`. */
const tables: string[] = []
jest.unstable_mockModule('../../../src/simulated-rke2/kubelet/command.ts', () => ({
  async runCommand(_: string, [verb]: string[], input: string) {
    if (verb !== 'list') tables.push(input)
    else if (!tables.length) throw new Error('No such file or directory')
    return ''
  },
}))
const { followServices } = await import('../../../src/simulated-rke2/cilium/container/follow-services.ts')

const metadata = {
  uid: '1',
  namespace: 'default',
  name: 'shop',
  labels: { 'kubernetes.io/service-name': 'shop' },
}
const ports = [{ protocol: 'TCP', port: 80 }]
const service = { metadata, spec: { clusterIP: '10.43.0.7', ports } }
const slice = {
  metadata,
  addressType: 'IPv4',
  ports,
  endpoints: [{ addresses: ['10.42.1.5'], conditions: { ready: true } }],
}

const nextTurn = () => new Promise(setImmediate)

/** Starts an agent whose API lists the EndpointSlices later than the Services. */
async function startAgent(): Promise<void> {
  const api = {
    async request(_: string, path: string) {
      if (!path.includes('endpointslices')) return { metadata: {}, items: [service] }
      await nextTurn()
      return { metadata: {}, items: [slice] }
    },
    watch: () => new Promise(() => undefined),
  }
  await followServices(
    { api, write: () => undefined, signal: new AbortController().signal },
    { podCidr: '10.42.0.0/24' },
  )
  await nextTurn()
  await nextTurn()
}

test('an agent that restarts never takes the rules of a Service away', async () => {
  await startAgent()
  expect(tables.map((table) => table.includes('10.42.1.5'))).toEqual([false, true])
  await startAgent()
  expect(tables.slice(2).map((table) => table.includes('10.42.1.5'))).toEqual([true])
})
