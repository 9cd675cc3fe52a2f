import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { type running, start } from '../../operations/running.ts'

export const STAGING = { servers: 3, agents: 2, protect: true, storage: 'none' }

/** A cluster `shop` whose settings are in a file. `merge` edits that, where undefined deletes a key, and returns the command that applies it. */
export async function inGit(first: object = STAGING, played?: Awaited<ReturnType<typeof running>>) {
  const user = played ?? (await start({ addsTtl: false }))
  const settings = {}
  function merge(change: object, name = 'shop.yaml'): string {
    const file = join(user.directory, name)
    mkdirSync(dirname(file), { recursive: true })
    writeFileSync(file, JSON.stringify(Object.assign(settings, change)))
    return `shop --config ${file}`
  }
  const up = (change: object, more = '') => user.ok(`up ${merge(change)} --checks nodes ${more}`)
  const plannedSteps = async (change: object) =>
    (await user.ok(`plan ${merge(change)} --json`)).outputs.changes
  const nodes = () => Object.values(user.account.fleet.datastores).flatMap((one) => Object.entries(one.nodes))
  await up(first)
  return { ...user, merge, up, plannedSteps, nodes }
}

/** The nodes on which a run has restarted RKE2, once for each restart. */
export const restartsIn = ({ scripts }) =>
  scripts.filter(({ name }) => name === 'upgrade-rke2').map(({ instanceId }) => instanceId)
