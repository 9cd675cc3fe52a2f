import { injectOutage, type Outage } from '../sequences/outages.ts'
import { start } from './running.ts'

const SHOP = 'shop --servers 1 --agents 1 --min-zones 1 --checks api --ttl 1d'
export const UP = `up ${SHOP}`
export const JOB = `uses cluster ${SHOP} --api-access none`
export const ELB = 'elasticloadbalancing'
export const DAY = 86_400

/** A play whose calls all pass through the retry policy once an outage is set up. */
export async function setUp(...lines: string[]) {
  let isSent = false
  const played = await start({ sendsAll: () => isSent })
  for (const line of lines) await played.ok(line)
  const outage = (options: Partial<Outage>) => {
    isSent = true
    return injectOutage(played, { at: 0, seconds: 600, failure: 'status', ...options })
  }
  const isOpen = () => JSON.stringify([...played.world.securityGroups.values()]).includes('198.51.100.7')
  return { ...played, outage, isOpen }
}

export const secondsOf = ({ startedAt, endedAt }) => (endedAt - startedAt) / 1000
