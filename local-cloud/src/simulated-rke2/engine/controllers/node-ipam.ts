import { toAddress, toNumber } from '../../../machines/ipv4.ts'
import type { NodeObject } from '../kubernetes.ts'
import { builtin } from '../store/resources.ts'
import type { Controller } from './controller.ts'

/** Kubernetes' --node-cidr-mask-size: each node gets 256 addresses. */
const NODE_MASK = 24

/**
 * The next free /24 of `clusterCidr`. A released one is only used again after all others (Kubernetes, nodeipam/ipam/cidrset, AllocateNext).
 * @param last the one that was assigned last
 * @throws RangeError when none is free
 */
export function nextPodCidr(clusterCidr: string, taken: ReadonlySet<string>, last?: string): string {
  const [address = '', mask = '16'] = clusterCidr.split('/')
  const base = toNumber(address)
  const count = 2 ** (NODE_MASK - Number(mask))
  const first = last ? (toNumber(last.replace(/\/.*/, '')) - base) / 256 + 1 : 0
  for (let index = first; index < first + count; index++) {
    const cidr = `${toAddress(base + (index % count) * 256)}/${NODE_MASK}`
    if (!taken.has(cidr)) return cidr
  }
  throw new RangeError(`no /${NODE_MASK} is left in ${clusterCidr}`)
}

/** By the configuration of an engine. It is lost with the process, as in Kubernetes. */
const lastAssigned = new WeakMap<object, string>()

/** Assigns a podCIDR to each node. */
export const nodeIpam: Controller = {
  name: 'node-ipam-controller',
  watches: ['nodes'],
  async reconcile({ config, list, update }) {
    const nodes = list<NodeObject>('nodes')
    const taken = new Set(nodes.map(({ spec }) => spec?.podCIDR ?? ''))
    for (const node of nodes.filter(({ spec }) => !spec?.podCIDR)) {
      const cidr = nextPodCidr(config.clusterCidr, taken, lastAssigned.get(config))
      taken.add(cidr)
      await update(builtin('nodes'), node, (current) => ({
        ...current,
        spec: { podCIDR: cidr, podCIDRs: [cidr], ...(current as NodeObject).spec },
      }))
      lastAssigned.set(config, cidr)
    }
    return undefined
  },
}
