import { BUCKET } from '../../simulator/account/bucket.ts'
import type { OwnMachine } from '../../simulator/account/site.ts'
import { type Play, playAfter } from '../../simulator/play.ts'
import type { Program } from '../../simulator/process/load-program.ts'

const TOPOLOGIES: Readonly<Record<string, { options: string; own?: OwnMachine['role'][]; more?: string }>> = {
  cloud: { options: '--servers 3 --agents 1' },
  datacenter: {
    options: '--topology datacenter --servers 1 --agents 1',
    own: ['server', 'agent', 'balancer', 'balancer'],
    more: '--balancer-address 192.168.10.5',
  },
  edge: { options: '--topology edge --servers 1 --agents 1', own: ['server', 'agent'] },
}

/** `cloud`, `protected cloud` … */
export const CLUSTERS = Object.keys(TOPOLOGIES).flatMap((name) => [name, `protected ${name}`])

/** Fake machines answer every check as healthy ones do, so more checks would only take time. */
export const CHECKS = '--checks api'

/** An account with the standing cluster `shop`, which has scheduled backups. */
export const standingCluster = (name: string, program?: Program): Promise<Play> =>
  playAfter(name, (user) => createCluster(user, name), program)

async function createCluster(user: Play, name: string): Promise<void> {
  const { options, own = [], more = '' } = TOPOLOGIES[name.replace('protected ', '')]
  const ok = async (line: string) => {
    const { exitCode, text } = await user.run(line)
    if (exitCode) throw new Error(`${line}:\n${text}`)
  }
  if (own.length) await ok(`invite shop ${options}`)
  for (const [at, role] of own.entries())
    await user.joinOwn({ cluster: 'shop', role, hostname: `${role}-${at}` })
  const lifetime = name.startsWith('protected') ? '--ttl 30d --protect' : '--ttl 30d'
  await ok(
    `up shop ${options} ${more} ${lifetime} --backup-to s3://${BUCKET} --backup-every 6h --backup-keep 100 ${CHECKS}`,
  )
}
