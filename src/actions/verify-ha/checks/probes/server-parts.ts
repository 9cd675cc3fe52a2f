import type { ClusterNode, ClusterNodes, ServerPart } from '../../../../decisions/state/nodes.ts'
import { type Verdict, warn } from '../verdict/check.ts'

/** The servers that should run this part: all of them, unless another tool has split their roles. */
export const serversWith = (part: ServerPart, { servers }: ClusterNodes): ClusterNode[] =>
  servers.filter(({ lacks }) => lacks !== part)

/** Several servers look highly available, but aren't if only one of them has this part. */
export function warnIfSingle(verdict: Verdict, part: ServerPart, nodes: ClusterNodes): Verdict {
  const [only, another] = serversWith(part, nodes)
  if (verdict.status === 'fail' || !only || another || nodes.servers.length === 1) return verdict
  return warn(
    'single-server',
    `${verdict.detail}; only ${only.name} runs ${part}`,
    `Add servers without disable-${part}.`,
    {
      evidence: verdict.evidence ?? [],
      reducesAvailability: true,
    },
  )
}
