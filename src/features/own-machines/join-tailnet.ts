import type { Context } from '../../context/context.ts'
import { type Tags, tagKeys } from '../../decisions/state/tags.ts'
import { answersOf } from '../../platform/nodes/node-failure.ts'
import type { CheckedMachine } from './machine-facts.ts'
import { joinMesh } from './machine-scripts.ts'

export interface TailnetMember {
  readonly machine: CheckedMachine
  readonly tags: Tags
}

/**
 * Joins the machines to the tailnet if `mesh: tailscale` is set. @returns the machines, with their addresses in the tailnet.
 * `node-ip`, the certificates and the kubeconfig follow from that address.
 */
export async function joinTailnet(
  { runner, spec, log }: Pick<Context, 'runner' | 'spec' | 'log'>,
  checked: readonly CheckedMachine[],
): Promise<TailnetMember[]> {
  if (spec.mesh === 'none') return checked.map((machine) => ({ machine, tags: {} }))
  const nodes = checked.map(({ id, facts }) => ({ instanceId: id, name: facts.hostname }))
  const script = joinMesh({
    keyParameter: spec.tailscaleKey ?? '',
    server: spec.tailscaleServer ?? '',
  })
  log.info(`${nodes.map(({ name }) => name).join(', ')} join the tailnet`)
  const members = answersOf(await runner.run(script, nodes))
  const expiring = nodes.filter((_, at) => members[at]?.tagged === false).map(({ name }) => name)
  if (expiring.length)
    log.warning(
      `${expiring.join(', ')}: logged in to Tailscale with a user’s login, which expires after a few months. Disable key expiry for these machines in the admin console, or they will lose their connection.`,
    )
  return checked.flatMap((machine, at) => {
    const member = members[at]
    if (!member) return []
    return {
      machine: { ...machine, facts: { ...machine.facts, address: member.address } },
      tags: { [tagKeys.mesh]: 'tailscale', ...(member.dnsName ? { [tagKeys.dnsName]: member.dnsName } : {}) },
    }
  })
}
