import { NEVER, UNLIMITED } from '../../decisions/state/expiry.ts'
import type { RunEvent } from '../../runtime/events.ts'
import { step } from '../../runtime/next-step.ts'

const timeOf = (time: string) => `${time.slice(0, 10)} ${time.slice(11, 16)} UTC`

/**
 * After `up`: how long the cluster stays, and the commands to use and delete it.
 * @param expiresAt like 2026-11-21T19:00:00Z
 * @param costs false on the user's own machines
 */
export const describeKeptCluster = (
  name: string,
  { expiresAt, costs }: { expiresAt: string; costs: boolean },
): string => {
  const isProtected = Date.parse(expiresAt) === NEVER
  const expiry = Date.parse(expiresAt) === UNLIMITED ? '' : `until ${timeOf(expiresAt)} or `
  return `
${name} stays${costs ? ', and costs money,' : ''} ${isProtected ? 'as long as it is protected. To use it, or to remove the protection' : `${expiry}until you delete it`}:

  ${step('kubeconfig')} -- kubectl get nodes
  ${isProtected ? step('cluster', { protect: false, ...(costs && { ttl: '30d' }) }) : step('teardown')}
`
}

export type Stays = Extract<RunEvent, { type: 'stays' }>

/** After a failure or a cancel: what exists of the cluster, and the commands that find the cause and delete it. */
export const describeStays = (
  { cluster, until, resources, costs }: Stays,
  { failed }: { failed: boolean },
): string => `
${cluster} still has ${resources}${costs ? `, and costs money until ${timeOf(until)}` : ', free of charge'}.
${failed ? 'Fix the error above and try again' : 'To continue, run the same command again'}. ${failed && costs ? 'To find the cause, or to delete the cluster' : 'To delete the cluster'}:
${failed && costs ? `\n  ${step('node-logs')}` : ''}
  ${step('teardown')}
`

/** The last lines of a run that could not check what exists. */
export const describeUnknown = (name: string, costs = true): string =>
  `${name} may still exist${costs ? ' and cost money' : ''}. To delete it: ${step('teardown')}`
