import * as z from 'zod'
import { answers, type NodeAnswer, queryNodes } from '../../actions/verify-ha/checks/probes/query-nodes.ts'
import {
  type Check,
  fail,
  noAnswer,
  pass,
  skip,
  type Verdict,
  warn,
} from '../../actions/verify-ha/checks/verdict/check.ts'
import { allNodes, type ClusterNode } from '../../decisions/state/nodes.ts'
import { defineScript, end, pythonFunction } from '../../platform/nodes/define-script.ts'
import { firstLines, formatNames, shorten } from '../../runtime/name-ranges.ts'
import { step } from '../../runtime/next-step.ts'
import { isOrAre, pluralize } from '../../runtime/pluralize.ts'
import report from './scripts/check-mesh.py'
import body from './scripts/check-mesh.sh'

export const mesh: Check = {
  name: 'mesh',
  claim: 'Machines in a tailnet reach each other directly, and large packets reach pods.',
  settles: true,
  async run(facts) {
    const all = allNodes(await facts.nodes())
    const members = all.filter((node) => node.mesh)
    const outside = all.filter((node) => !node.mesh).map(({ name }) => name)
    const isWanted = members.length > 0 || (await facts.context.links?.())?.mesh === 'tailscale'
    if (!isWanted) return skip('the cluster does not use Tailscale')
    if (outside.length)
      return fail(
        'outside-tailnet',
        `${formatNames(outside)} ${isOrAre(outside.length)} not in the cluster’s tailnet`,
        'Their traffic to other sites may be unencrypted. A machine must join the tailnet before it joins the cluster, so add new machines with tailscale-key and move the workloads to them.',
      )
    if (members.length === 1) return skip('there is only one node')
    const probes = members.map(async (node, at) => {
      const [answer] = await queryNodes(facts.context, meshScript(peersOf(members, at)), [node])
      return answer ?? { node, reason: 'no answer' }
    })
    return evaluateMesh(await Promise.all(probes))
  },
}

/** In a large cluster each node only tests its next neighbours. */
const MOST_PEERS = 20

const peersOf = (members: readonly ClusterNode[], at: number) =>
  [...members.slice(at + 1), ...members.slice(0, at)].slice(0, MOST_PEERS)

const meshProbe = z.object({
  /** Number of nodes that this one reaches without a relay. */
  direct: z.number(),
  /** Names of nodes behind a relay, and of those that don't answer: eight at most. */
  relayed: z.array(z.string()),
  silent: z.array(z.string()),
  /** Those that Tailscale reaches through the pod network, which itself runs through Tailscale. */
  looped: z.array(z.string()).default([]),
  /** The nodes whose pods don't receive large packets, and the number of nodes whose pods do. */
  lost: z.array(z.string()),
  whole: z.number(),
  /** Size of those packets. */
  bytes: z.number(),
  end,
})
export type MeshProbe = z.output<typeof meshProbe>

export const meshScript = (peers: readonly Pick<ClusterNode, 'name' | 'privateIp'>[]) =>
  defineScript({
    name: 'check-mesh',
    body: `${pythonFunction('report', report)}${body}`,
    settings: { PEERS: JSON.stringify(Object.fromEntries(peers.map((peer) => [peer.name, peer.privateIp]))) },
    answer: meshProbe,
  })

function evaluateMesh(nodes: readonly NodeAnswer<MeshProbe>[]): Verdict {
  const probes = answers(nodes)
  const routes = (of: 'relayed' | 'silent' | 'lost' | 'looped') =>
    probes.flatMap(({ node, answer }) => answer[of].map((name) => `${node.name} → ${name}`))
  const [relayed, silent, lost] = [routes('relayed'), routes('silent'), routes('lost')]
  const sum = (of: 'direct' | 'whole') => probes.reduce((total, { answer }) => total + answer[of], 0)
  const direct = sum('direct')
  const bytes = Math.max(0, ...probes.map(({ answer }) => answer.bytes))
  const evidence = firstLines([
    `${pluralize(direct, 'path')} direct, ${relayed.length} through a relay`,
    ...relayed.map((route) => `${route}: relayed`),
    `packets of ${bytes} bytes arrived at ${pluralize(sum('whole'), 'pod')}`,
  ])
  const looped = routes('looped')
  if (looped.length)
    return fail(
      'paths-looped',
      `Tailscale sends its own packets through the pod network, so connections keep breaking: ${shorten(looped)}`,
      `Run ${step('upgrade')} without a new version. It adds the routing rule that prevents this.`,
      { evidence },
    )
  if (silent.length)
    return fail(
      'peers-unreached',
      `no answer through the tailnet: ${shorten(silent)}`,
      'Run tailscale status on both machines. Your tailnet’s access rules must allow all ports between them.',
      { evidence, on: probes.flatMap(({ node, answer }) => answer.silent.map((name) => [node.name, name])) },
    )
  const incomplete = noAnswer(nodes)
  if (incomplete) return incomplete
  if (lost.length)
    return fail(
      'packets-lost',
      `packets of ${bytes} bytes are lost on the way to pods: ${shorten(lost)}`,
      `Remove MTU from cilium-values, so that it fits Tailscale, and run ${step('install-cilium')}. Then restart the pods.`,
      { evidence },
    )
  const noPod = 'no pod answered, so large packets are not tested'
  const more = { evidence, ...(!bytes && { untested: [noPod] }) }
  if (relayed.length)
    return warn(
      'paths-relayed',
      `${relayed.length} of ${relayed.length + direct} paths go through a relay, which is slower: ${shorten(relayed)}`,
      'Run tailscale netcheck on both machines. If it says "UDP: false", allow outbound UDP from port 41641 to any port. Otherwise, the routers may not permit a direct connection.',
      more,
    )
  const arrival = bytes ? `and packets of ${bytes} bytes arrive at pods` : `but ${noPod}`
  return pass(`all ${direct} paths are direct, ${arrival}`, more)
}
