import type { Deployment } from '../kubernetes.ts'
import { absolute } from './pods.ts'

export interface Scale {
  /** Desired replicas of the set. */
  wanted: number
  available: number
}

const sum = (scales: readonly Scale[], field: keyof Scale) =>
  scales.reduce((total, scale) => total + scale[field], 0)

/** maxSurge and maxUnavailable as numbers. At least one is above 0, otherwise a rollout could not progress. */
export function rolloutLimits(deployment: Deployment): { surge: number; unavailable: number } {
  const { replicas = 1, strategy } = deployment.spec
  const surge = absolute(strategy?.rollingUpdate?.maxSurge ?? '25%', replicas, Math.ceil)
  const unavailable = absolute(strategy?.rollingUpdate?.maxUnavailable ?? '25%', replicas, Math.floor)
  return surge + unavailable === 0 ? { surge, unavailable: 1 } : { surge, unavailable }
}

/** The next step of a rolling update: replicas of the new set and of the old ones, in order. */
export function planRollout(
  replicas: number,
  { surge, unavailable }: { surge: number; unavailable: number },
  next: Scale,
  old: readonly Scale[],
): { next: number; old: number[] } {
  const total = next.wanted + sum(old, 'wanted')
  const room = Math.max(0, replicas + surge - total)
  const grown = next.wanted > replicas ? replicas : Math.min(replicas, next.wanted + room)
  const leastAvailable = replicas - unavailable
  const pendingNew = Math.max(0, grown - next.available)
  let mayGo = Math.max(0, sum(old, 'wanted') + grown - leastAvailable - pendingNew)
  // Old replicas that are not available are removed first.
  const withoutIdle = old.map(({ wanted, available }) => {
    const dropped = Math.min(mayGo, Math.max(0, wanted - available))
    mayGo -= dropped
    return wanted - dropped
  })
  let spare = Math.min(mayGo, Math.max(0, next.available + sum(old, 'available') - leastAvailable))
  const shrunk = withoutIdle.map((wanted) => {
    const dropped = Math.min(spare, wanted)
    spare -= dropped
    return wanted - dropped
  })
  return { next: grown, old: shrunk }
}
