import { NEVER } from '../../decisions/state/expiry.ts'
import type { RunEvent } from '../../runtime/events.ts'
import { step } from '../../runtime/next-step.ts'

/** The region from the command line or `config`. The suggested commands need it too. */
export type Region = string | undefined

const regionOf = (region: Region) => (region ? { 'aws-region': region } : {})
const down = (region: Region) => step('teardown', regionOf(region))
const timeOf = (time: string) => `${time.slice(0, 10)} ${time.slice(11, 16)} UTC`

/**
 * After `up`: how long the cluster stays, and the commands to use and delete it.
 * @param expiresAt like 2026-11-21T19:00:00Z
 * @param costs false on the user's own machines
 */
export const describeKeptCluster = (
  name: string,
  { expiresAt, region, costs }: { expiresAt: string; region: Region; costs: boolean },
): string => `
${name} stays${costs ? ', and costs money,' : ''} ${Date.parse(expiresAt) === NEVER ? 'as long as it is protected' : `until ${timeOf(expiresAt)} or until you delete it`}:

  ${step('kubeconfig', regionOf(region))} -- kubectl get nodes
  ${Date.parse(expiresAt) === NEVER ? step('cluster', { ...regionOf(region), protect: false }) : down(region)}
`

export type Stays = Extract<RunEvent, { type: 'stays' }>

/** After a failure or a cancel: what exists of the cluster, and the commands that find the cause and delete it. */
export const describeStays = (
  { cluster, until, resources, costs }: Stays,
  { region, failed }: { region: Region; failed: boolean },
): string => `
${cluster} still has ${resources}${costs ? `, and costs money until ${timeOf(until)}` : ', free of charge'}.
${failed ? 'Fix the error above and try again' : 'To continue, run the same command again'}. ${failed && costs ? 'To find the cause, or to delete the cluster' : 'To delete the cluster'}:
${failed && costs ? `\n  ${step('node-logs', regionOf(region))}` : ''}
  ${down(region)}
`

/** The last lines of a run that could not check what exists. */
export const describeUnknown = (name: string, region: Region, costs = true): string =>
  `${name} may still exist${costs ? ' and cost money' : ''}. To delete it: ${down(region)}`
