import { registerAgainAdvice } from '../../decisions/failures/machine-advice.ts'
import type { ClusterNode, MachineRole } from '../../decisions/state/nodes.ts'
import { nodeOfTags, tagKeys, validName } from '../../decisions/state/tags.ts'
import { currentAccount } from '../../platform/aws/account.ts'
import type { AwsClients } from '../../platform/aws/clients.ts'
import { ignoreErrors } from '../../platform/aws/errors.ts'
import { type HybridNode, ownMachinesWithTags, tagHybridNode } from '../../platform/aws/hybrid-nodes.ts'
import type { MachineSource } from '../../platform/machines/machine-source.ts'
import { UserError } from '../../runtime/errors.ts'
import { setPower } from '../local/local-cloud-api.ts'

/** The user's own machines: hybrid nodes of Systems Manager that provision-nodes has checked and tagged. */
export const ownMachines: MachineSource = {
  find: async (aws, cluster) =>
    (await findOwn(aws, cluster, ['server', 'agent'])).flatMap((machine) => toNode(machine) ?? []),
  async tag({ ssm }, ids, tags) {
    for (const id of ids) await tagHybridNode(ssm, id, tags)
  },
  // Nothing could power a real machine on again.
  get power(): MachineSource['power'] {
    const { site } = currentAccount()
    if (!site) return undefined
    return { cut: (_, id) => setPower(site, id, false), restore: (_, id) => setPower(site, id, true) }
  },
  // AWS charges for sessions on hybrid nodes (Systems Manager guide, "Managing nodes in hybrid and multicloud environments").
  hasSessions: false,
  hasTimers: false,
  hasSecurityGroups: false,
  hasAwsBalancer: false,
  isCharged: false,
  isDisposable: false,
  isInvited: true,
  wording: {
    add: 'install RKE2 on',
    remove: 'uninstall the cluster’s RKE2 with its data',
    down: () => 'offline',
    lost: () => ({
      causes:
        'were deregistered or reinstalled, have not mounted the disk with /var/lib/rancher, or can’t be listed by this role (policies/own-machines.json)',
      remedy: `A deregistered machine still has its data. ${registerAgainAdvice()}`,
    }),
  },
  unreachableApi: (server, cause) =>
    new UserError(`this machine cannot reach the API at ${server} (${cause})`, {
      code: 'api-unreachable',
      hint: 'Run this from the network of your machines, or join this machine to their tailnet. rke2-action opens no sessions with your own machines, because AWS charges for them.',
    }),
}

/** The user's own machines with these roles, with their tags. */
export const findOwn = async ({ ssm }: AwsClients, cluster: string, roles: readonly MachineRole[]) =>
  // A role for EC2 machines only doesn't need this permission.
  (await ignoreErrors(['AccessDenied'], ownMachinesWithTags(ssm, cluster, roles))) ?? []

/** Undefined until provision-nodes has added the machine to the cluster. */
function toNode({ id, hostname, address, online, tags }: HybridNode): ClusterNode | undefined {
  const fromTags = nodeOfTags(tags, 0)
  const dnsName = tags[tagKeys.dnsName]
  return (
    fromTags && {
      ...fromTags,
      instanceId: id,
      name: validName(tags[tagKeys.hostname]) || hostname,
      privateIp: tags[tagKeys.address] ?? address,
      ...(tags[tagKeys.mesh] === 'tailscale' ? { mesh: 'tailscale' } : {}),
      ...(dnsName ? { dnsName } : {}),
      zone: '',
      instanceType: 'own',
      state: online ? 'running' : 'stopped',
    }
  )
}
