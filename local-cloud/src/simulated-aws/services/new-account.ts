import { AwsFault } from '../wire/service.ts'
import { FREE_PLAN_TYPES } from '../world/instance-type.ts'
import { REFUSALS } from '../world/refusals.ts'
import type { World } from '../world/world.ts'

/** "While normally resolved within minutes" (AWS's message). */
const VALIDATION_SECONDS = 180

const refuse = (name: keyof typeof REFUSALS) => {
  const [, code = ''] = name.split('/')
  return new AwsFault(code, REFUSALS[name])
}

/** @throws AwsFault OperationNotPermitted in a new account, until AWS Support lifts it */
export function checkMayBalance({ isNewAccount }: World): void {
  if (isNewAccount) throw refuse('CreateLoadBalancer/OperationNotPermitted')
}

/** @throws AwsFault InvalidParameterCombination in a new account, which is on the free plan */
export function checkFreePlan({ isNewAccount }: World, type: string): void {
  if (isNewAccount && !FREE_PLAN_TYPES.includes(type))
    throw refuse('RunInstances/InvalidParameterCombination')
}

/** The first launch in a new account makes AWS validate it. @throws AwsFault PendingVerification until that is done */
export function checkValidated({ isNewAccount, firstLaunches, region, clock, speed }: World): void {
  if (!isNewAccount) return
  const since = firstLaunches.get(region) ?? clock.now()
  firstLaunches.set(region, since)
  if (clock.now() - since < (VALIDATION_SECONDS * 1000) / speed)
    throw refuse('RunInstances/PendingVerification')
}
