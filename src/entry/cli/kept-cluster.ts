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
  const stays = costs ? `${name} stays, and costs money,` : `${name} stays`
  const useCommand = `${step('kubeconfig')} -- kubectl get nodes`
  if (Date.parse(expiresAt) === NEVER)
    return `
${stays} as long as it is protected. To use it, or to remove the protection:

  ${useCommand}
  ${step('cluster', { protect: false, ...(costs && { ttl: '30d' }) })}
`
  const expiry = Date.parse(expiresAt) === UNLIMITED ? '' : `until ${timeOf(expiresAt)} or `
  return `
${stays} ${expiry}until you delete it:

  ${useCommand}
  ${step('teardown')}
`
}

export type Stays = Extract<RunEvent, { type: 'stays' }>

/** After a failure or a cancel: what exists of the cluster, and the commands that find the cause and delete it. */
export const describeStays = (
  { cluster, until, resources, costs }: Stays,
  { failed }: { failed: boolean },
): string => {
  const cost = costs ? `and costs money until ${timeOf(until)}` : 'free of charge'
  const retry = failed ? 'Fix the error above and try again' : 'To continue, run the same command again'
  const commands =
    failed && costs
      ? `To find the cause, or to delete the cluster:\n\n  ${step('node-logs')}\n  ${step('teardown')}`
      : `To delete the cluster:\n\n  ${step('teardown')}`
  return `\n${cluster} still has ${resources}, ${cost}.\n${retry}. ${commands}\n`
}

/** The last lines of a run that could not check what exists. */
export const describeUnknown = (name: string, costs = true): string =>
  `${name} may still exist${costs ? ' and cost money' : ''}. To delete it: ${step('teardown')}`
