import type { Drill } from './drill.ts'

/**
 * Every drill, in the order in which they run, one at a time. To add one, write its file, list it here, and test it. Each is
 * loaded when drills run.
 */
const DRILLS: Readonly<Record<string, () => Promise<Drill>>> = {
  'lose-one-server': async () => (await import('./lose-one-server.ts')).loseOneServer,
  'lose-leader': async () => (await import('./lose-leader.ts')).loseLeader,
  'restart-servers': async () => (await import('./restart-servers.ts')).restartServers,
  'lose-agent': async () => (await import('./lose-agent.ts')).loseAgent,
  'partition-server': async () => (await import('./partition-server.ts')).partitionServer,
  'lose-zone': async () => (await import('./lose-zone.ts')).loseZone,
  'lose-balancer': async () => (await import('./lose-balancer.ts')).loseBalancer,
  'lose-link': async () => (await import('../own-machines/lose-link.ts')).loseLink,
  'lose-quorum': async () => (await import('./lose-quorum.ts')).loseQuorum,
}

export const DRILL_NAMES = Object.keys(DRILLS)
/** These drills take a server down, so they need other servers to take over. */
export const NEEDS_PEERS = [
  'lose-one-server',
  'lose-leader',
  'restart-servers',
  'partition-server',
  'lose-zone',
  'lose-quorum',
]

/** These drills can power off the node that `victim` names. */
export const TAKES_VICTIM = ['lose-one-server', 'lose-leader', 'lose-agent', 'lose-zone']

/**
 * `profile: full` adds every drill that a cluster with so many servers can have, except `lose-quorum`: the API is down during it, so it has
 * to be selected by name.
 */
export function drillsOf(
  { profile, drills }: { profile: string; drills: readonly string[] },
  servers: number,
) {
  if (profile !== 'full') return drills
  const left = ['lose-quorum', ...(servers < 3 ? NEEDS_PEERS : [])]
  return [...new Set([...DRILL_NAMES.filter((name) => !left.includes(name)), ...drills])]
}

export async function loadDrills(): Promise<Drill[]> {
  const drills: Drill[] = []
  // Drills are loaded one at a time: they share modules, which jest can't load concurrently.
  for (const load of Object.values(DRILLS)) drills.push(await load())
  return drills
}

/** The drills with these names. `lose-one-server` stops the leader, unless `lose-leader` does that. */
export async function selectDrills(names: readonly string[]): Promise<Drill[]> {
  const selected = (await loadDrills()).filter(({ name }) => names.includes(name))
  if (!names.includes('lose-leader')) return selected
  const { loseFollower } = await import('./lose-one-server.ts')
  return selected.map((drill) => (drill.name === loseFollower.name ? loseFollower : drill))
}
