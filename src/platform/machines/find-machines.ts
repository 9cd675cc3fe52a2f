import { type ClusterNode, isOwnMachine } from '../../decisions/state/nodes.ts'
import { ownMachines } from '../../features/own-machines/own-machines.ts'
import { findPair } from '../../features/own-machines/pair.ts'
import { useSiteAdvice } from '../../runtime/advice.ts'
import type { AwsClients } from '../aws/clients.ts'
import { findOwnMachines } from '../aws/hybrid-nodes.ts'
import type { Balancer } from '../balancer/balancer.ts'
import { findNlb } from '../balancer/find-balancer.ts'
import { ec2Machines } from './ec2.ts'
import type { MachineSource } from './machine-source.ts'

/** All machines of a cluster, which are either all in EC2 or all the user's own. */
export async function findMachines(aws: AwsClients, cluster: string): Promise<ClusterNode[]> {
  const instances = await ec2Machines.find(aws, cluster)
  const machines = instances.length ? instances : await ownMachines.find(aws, cluster)
  adviseFor(machines)
  return machines
}

/** From now on messages give advice for these machines. */
export function adviseFor([first]: readonly ClusterNode[]): void {
  if (!first) return
  const ownSite = first.mesh ? 'edge' : 'own'
  useSiteAdvice(isOwnMachine(first) ? ownSite : 'aws')
}

export const sourceOf = (node: Pick<ClusterNode, 'instanceId'>): MachineSource =>
  isOwnMachine(node) ? ownMachines : ec2Machines

/** The source that the setting `machines` chooses. */
export const sourceFor = ({ machines }: { readonly machines?: unknown }): MachineSource =>
  machines === 'own' ? ownMachines : ec2Machines

/** The source of an existing cluster, for a caller that has neither its settings nor its nodes. */
export const findSource = async (
  { ssm }: Pick<AwsClients, 'ssm'>,
  cluster: string,
): Promise<MachineSource> => ((await findOwnMachines(ssm, cluster)).length ? ownMachines : ec2Machines)

/** The load balancer of a cluster; undefined if it has none. */
export const findBalancer = async (
  aws: AwsClients,
  cluster: string,
  lookUpNlb = () => findNlb(aws, cluster),
): Promise<Balancer | undefined> => (await lookUpNlb()) ?? (await findPair(aws, cluster))
