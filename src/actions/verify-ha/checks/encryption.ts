import { formatNames, groupedEvidence } from '../../../runtime/name-ranges.ts'
import { settingOf, step } from '../../../runtime/next-step.ts'
import { pluralize } from '../../../runtime/pluralize.ts'
import { shellWord } from '../../../runtime/quote.ts'
import type { ClusterProbe } from './probes/cluster-script.ts'
import type { NodeProbe } from './probes/node-script.ts'
import { answers, type NodeAnswer } from './probes/query-nodes.ts'
import { type Check, fail, noAnswer, pass, skip, type Verdict, warn } from './verdict/check.ts'

export const encryption: Check = {
  name: 'encryption',
  concerns: ['rke2-cilium'],
  claim: 'If encryption is on, Cilium encrypts pod traffic between every pair of nodes.',
  settles: true,
  needsCilium: true,
  async run(facts) {
    const [{ cilium }, nodes] = await Promise.all([facts.cluster(), facts.network()])
    const isOff = !cilium.wireguard && !cilium.ipsec
    const links = isOff ? await facts.context.links?.() : undefined
    if (isOff && facts.context.expectsEncryption && links?.wireguard !== true && links?.mesh !== 'tailscale')
      return warn(
        'encryption-off',
        `${settingOf('wireguard', true)} expects encryption, but Cilium’s is turned off`,
        `A verification changes nothing. To encrypt, run ${step('install-cilium', { wireguard: true })}.`,
      )
    return evaluateEncryption(cilium, nodes, links?.wireguard === true && links.mesh !== 'tailscale')
  },
}

/**
 * @param requested Cilium's own configuration, since the inputs of this run may differ from those of the cluster
 * @param isExpected whether the cluster was set up with encryption
 */
export function evaluateEncryption(
  requested: Pick<ClusterProbe['cilium'], 'wireguard' | 'ipsec'>,
  nodes: readonly NodeAnswer<NodeProbe>[],
  isExpected = false,
): Verdict {
  if (!requested.wireguard && !requested.ipsec) return turnedOff(isExpected)
  const wanted = requested.wireguard ? 'WireGuard' : 'IPsec'
  if (nodes.length === 1) return skip('there is only one node')
  const found = answers(nodes).map(({ node: { name }, answer }) => ({ name, ...answer.encryption }))
  const describe = ({ mode, peers }: NodeProbe['encryption']) => {
    if (!mode) return 'unknown, because Cilium did not respond'
    return requested.wireguard ? `${mode}, encrypts to ${pluralize(peers, 'node')}` : mode
  }
  const evidence = groupedEvidence(found.map((node) => ({ name: node.name, what: describe(node) })))
  const without = found.filter(({ mode }) => mode && mode.toLowerCase() !== wanted.toLowerCase())
  if (without.length)
    return fail(
      'not-encrypted',
      `no ${wanted} on ${formatNames(without.map(({ name }) => name))}`,
      restart(without),
      { evidence },
    )
  const incomplete = noAnswer(nodes)
  if (incomplete) return incomplete
  const unknown = found.filter(({ mode }) => !mode).map(({ name }) => name)
  if (unknown.length)
    return fail(
      'encryption-unknown',
      `could not query Cilium on ${formatNames(unknown)}`,
      'Traffic on these nodes may or may not be encrypted. See the machines, api and cilium checks.',
      { evidence, on: unknown, undecided: true },
    )
  // IPsec has no list of peers.
  const partial = requested.wireguard ? found.filter(({ peers }) => peers < nodes.length - 1) : []
  if (partial.length)
    return fail(
      'partly-encrypted',
      `${formatNames(partial.map(({ name }) => name))} ${partial.length === 1 ? 'does' : 'do'} not encrypt to every other node`,
      restart(partial),
      { evidence },
    )
  const pairs = (nodes.length * (nodes.length - 1)) / 2
  return pass(`${wanted} is active between ${pairs === 1 ? 'both nodes' : `all ${pairs} pairs of nodes`}`, {
    evidence,
  })
}

const turnedOff = (isExpected: boolean): Verdict =>
  isExpected
    ? fail(
        'encryption-off',
        'Cilium’s encryption is turned off, although this cluster was set up with it',
        `Run ${step('install-cilium', { wireguard: true })}. If it is off on purpose, run it with ${settingOf('wireguard', false)} once.`,
      )
    : skip('Cilium’s encryption is turned off')

const restart = ([first]: readonly { name: string }[]) =>
  `A Cilium agent reads this setting only at startup. Restart Cilium on these nodes: kubectl -n kube-system delete pod -l k8s-app=cilium --field-selector spec.nodeName=${shellWord(first?.name ?? 'NODE')}. If that doesn’t help, read the agent’s log.`
