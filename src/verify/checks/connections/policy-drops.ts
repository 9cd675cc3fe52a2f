import { allNodes } from '../../../decisions/state/nodes.ts'
import type { Path } from '../../report/paths.ts'
import type { Facts } from '../probes/facts.ts'
import { answers, queryNodes } from '../probes/query-nodes.ts'
import { TEST_PORT } from '../test-pods/test-pod-manifests.ts'
import { type Drop, dropsScript, HEALTH_PORT, type PathFailure, type Targets } from './path-scripts.ts'

// That a policy exists proves nothing, and would hide every real fault. So a path counts as denied only if Cilium was seen to drop it.

/** The user's policies, and what they have dropped. Without Cilium, the drops are unknown. */
export interface Denials {
  readonly policies: Targets['policies']
  readonly drops?: readonly Drop[]
}

export const NO_DENIALS: Denials = { policies: [], drops: [] }

/** Watches all nodes while the probes run again, if the cluster has a policy that could matter. */
export async function findDenials(
  facts: Facts,
  hasCilium: boolean,
  tryAgain: () => Promise<unknown>,
): Promise<Denials> {
  // Without the API, the failures stand.
  const targets = await facts.targets().catch(() => undefined)
  if (!targets?.policies.length) return NO_DENIALS
  const { policies, dns } = targets
  if (!hasCilium) return { policies }
  const script = dropsScript(dns.endpoints.map(({ address }) => address))
  const [watched] = await Promise.all([
    queryNodes(facts.context, script, allNodes(await facts.nodes())),
    tryAgain(),
  ])
  const drops = answers(watched).flatMap(({ answer }) => answer.drops)
  return { policies, drops: [...new Map(drops.map((drop) => [JSON.stringify(drop), drop])).values()] }
}

/** Policies see a Service's endpoint, so only its port can be compared. */
const ENDPOINT_PORTS: Partial<Record<Path, number>> = {
  service: TEST_PORT,
  'node-port': TEST_PORT,
  'api-service': 6443,
  dns: 53,
  'outside-name': 53,
}

function isDropOf({ path, address, port, protocol }: PathFailure, drop: Drop): boolean {
  if (drop.isForwarded) return path === 'outside-name'
  const endpointPort = ENDPOINT_PORTS[path]
  const isSameTarget = endpointPort
    ? drop.port === endpointPort
    : drop.address === address && drop.port === port
  return isSameTarget && drop.protocol === protocol
}

/** The policies that may have denied this path, as text; empty if none has. */
export function policiesAgainst(failure: PathFailure, { policies, drops }: Denials): string {
  const isToSystem = ['dns', 'dns-pod', 'outside-name'].includes(failure.path)
  const possible = policies.filter(({ isForSystem }) => isToSystem || !isForSystem)
  if (drops)
    return blame(
      possible,
      drops.find((drop) => isDropOf(failure, drop)),
    )
  // The policies of RKE2's CIS profile allow DNS, and no policy depends on a packet's size.
  const own = possible.filter(({ name }) => !name.includes('kube-system/default-network-'))
  return ['full-size', 'kubelet', 'extension'].includes(failure.path) ? '' : listPolicies(own)
}

/** The same for Cilium's health checks, at the addresses of nodes or of their health endpoints. */
export function policiesAgainstHealth(
  isTarget: (address: string) => boolean,
  { policies, drops }: Denials,
): string {
  const drop = drops?.find(({ port, address }) => port === HEALTH_PORT && isTarget(address))
  return blame(
    policies.filter(({ isForSystem }) => !isForSystem),
    drop,
  )
}

function blame(policies: Targets['policies'], drop: Drop | undefined): string {
  if (!drop) return ''
  const likely = policies.filter(({ denies }) => denies === drop.isByDenyRule)
  return listPolicies(likely.length ? likely : policies)
}

const SHOWN = 3

/** `NetworkPolicy a/b or NetworkPolicy a/c`; empty for none. */
export function listPolicies(policies: Targets['policies']): string {
  const names = policies.slice(0, SHOWN).map(({ name }) => name)
  return [...names, ...(policies.length > SHOWN ? [`${policies.length - SHOWN} more`] : [])].join(' or ')
}
