import type { MachineRole, Role } from './nodes.ts'

/** Default IAM path of a cluster's role and instance profile, and the prefix of its parameters. */
export const OWN_PATH = '/rke2-action/'

/** Names only depend on the cluster's name, so that every run finds the resources of an earlier one. AWS allows 32 characters for an NLB and a target group, 64 for a role. */
export const names = {
  node: (cluster: string, role: Role, index: number) => `${cluster}-${role}-${index}`,
  vpc: (cluster: string) => `${cluster}-vpc`,
  endpointsSecurityGroup: (cluster: string) => `${cluster}-endpoints`,
  loadBalancer: (cluster: string) => `${cluster}-rke2`,
  targetGroup: (cluster: string, port: number) => `${cluster}-${port}`,
  nodesSecurityGroup: (cluster: string) => `${cluster}-nodes`,
  balancerSecurityGroup: (cluster: string) => `${cluster}-balancer`,
  /** The servers' role. IAM is global, so the region distinguishes clusters with the same name. Unique without its path. */
  role: (cluster: string, region: string) => `rke2-${cluster}-${region}`,
  /** The role of all other machines. No longer than the servers' role, because Systems Manager limits path and name together. */
  agentRole: (cluster: string, region: string) => `rke2-${cluster}-${region.replaceAll('-', '')}-a`,
  parameters: (cluster: string) => `${OWN_PATH}${cluster}`,
  token: (cluster: string) => `${OWN_PATH}${cluster}/token`,
  /** Admits agents, and no servers. */
  agentToken: (cluster: string) => `${OWN_PATH}${cluster}/agent-token`,
  /** The presigned URL from which nodes fetch images. */
  imageUrl: (cluster: string) => `${OWN_PATH}${cluster}/image-url`,
  /** The script that joins a machine outside EC2. */
  joinScript: (cluster: string, role: MachineRole) => `${OWN_PATH}${cluster}/join-${role}`,
  /** A part of the script that sets up the proxy before that one. */
  proxyScript: (cluster: string, part: number) => `${OWN_PATH}${cluster}/join-proxy-${part}`,
  /** The client certificate of the load balancer's machines. */
  balancerIdentity: (cluster: string) => `${OWN_PATH}${cluster}/balancer`,
  registries: (cluster: string) => `${OWN_PATH}${cluster}/registries`,
  kubeconfig: (cluster: string) => `${OWN_PATH}${cluster}/kubeconfig`,
  // Outside the path that nodes may read and write. A cluster's name can't contain a dot.
  settings: (cluster: string) => `${OWN_PATH}settings.${cluster}`,
  /** The id of the save that a copy comes from, until the copy has started. */
  copySource: (cluster: string) => `${OWN_PATH}settings.${cluster}/copy`,
  /** The container images that were loaded, and their archives in buckets of the user's. */
  images: (cluster: string) => `${OWN_PATH}settings.${cluster}/images`,
  imageArchives: (cluster: string) => `${OWN_PATH}settings.${cluster}/image-archives`,
  /** The bucket and interval with which a backup has succeeded. */
  provenSchedule: (cluster: string) => `${OWN_PATH}settings.${cluster}/proven-schedule`,
  /** Exists once AWS's HTTPS health checks have failed a server that was ready. */
  tcpChecks: (cluster: string) => `${OWN_PATH}settings.${cluster}/tcp-health-checks`,
  /** What a save keeps besides its images. */
  saved: (id: string, part: 'layout' | 'registries' | 'token' | 'agent-token') =>
    `${OWN_PATH}saved.${id}/${part}`,
  leases: (cluster: string) => `${OWN_PATH}lease.${cluster}`,
  lease: (cluster: string, number: number) => `${OWN_PATH}lease.${cluster}/${number}`,
  /** What a deletion that has begun must still delete. Below the leases, where every role that deletes may write. */
  deletionRecord: (cluster: string) => `${OWN_PATH}lease.${cluster}/deletion`,
} as const

/** Whether a parameter is part of some cluster's `deletionRecord`. */
export const isDeletionRecord = (parameter: string): boolean =>
  new RegExp(`^${OWN_PATH}lease\\.[^/]+/deletion/`).test(parameter)

/** The names of a cluster's roles, which are also those of their instance profiles. */
export const roleNames = (cluster: string, region: string): Record<Role, string> => ({
  server: names.role(cluster, region),
  agent: names.agentRole(cluster, region),
})

/** The parameter with the key of all backups of a region. It is outside of the path of clusters: it outlives them, and nodes can't read it. */
export const BACKUP_KEY = '/rke2-action-backups/key'
