/** etcd's quorum, and how many losses it tolerates: 1→1/0, 2→2/0, 3→2/1, 5→3/2, 7→4/3. */
export interface Quorum {
  readonly voters: number
  /** How many must be healthy for a write: floor(N/2)+1. */
  readonly needed: number
  readonly tolerated: number
}

export function quorumOf(voters: number): Quorum {
  const needed = Math.floor(voters / 2) + 1
  return { voters, needed, tolerated: voters - needed }
}

const SENSIBLE = [1, 3, 5, 7]

/** Why a cluster should not have this number of servers, and what to use instead; undefined if it is fine. */
export function serversFault(servers: number): string | undefined {
  if (SENSIBLE.includes(servers)) return undefined
  if (servers < 1) return 'a cluster needs at least 1 server: use 1, or 3 for high availability'
  if (servers > 7)
    return `${servers} servers would make every write slower, and etcd supports at most 7: use 3, 5 or 7, and add agents for capacity`
  const fewer = servers - 1
  return `${servers} servers are no safer than ${fewer}. Use ${fewer} or ${servers + 1}`
}

/** The members of etcd that count for the quorum: all but learners. */
export const votersOf = <Member extends { readonly learner: boolean }>(
  members: readonly Member[],
): Member[] => members.filter(({ learner }) => !learner)
