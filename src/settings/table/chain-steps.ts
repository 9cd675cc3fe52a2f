import { distinct } from '../../runtime/distinct.ts'
import { findEntry } from './inputs.ts'
import { PHASES } from './setting.ts'

const STEPS: readonly string[] = [...PHASES.slice(1), 'verify-ha']

/** The last of the six actions on which a setting is in time for the whole cluster. */
export function stepOf(name: string): string {
  const { steps, actions = [] } = findEntry(name) ?? {}
  if (actions.includes('on-cluster')) return 'verify-ha'
  return STEPS.find((step) => (steps ?? actions).includes(step)) ?? 'provision-nodes'
}

export const isLate = (name: string, step: string): boolean =>
  STEPS.indexOf(stepOf(name)) < STEPS.indexOf(step)

/** Whether a step applies a late setting to its own part of the work, such as the nodes that it joins. */
export function isUsedBy(name: string, step: string): boolean {
  const { steps = [], actions = [] } = findEntry(name) ?? {}
  return [...steps, ...actions].includes(step)
}

/** `ttl, protect to provision-nodes, and manifests to bootstrap-first-server` */
export const describeSteps = (names: readonly string[]): string =>
  distinct(names.map(stepOf))
    .map((step) => `${names.filter((name) => stepOf(name) === step).join(', ')} to ${step}`)
    .join(', and ')
