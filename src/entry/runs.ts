import type { EndedStep, Kit } from '../runtime/define-action.ts'

/**
 * The code of the actions, with the AWS clients. It is two thirds of the program, so it is loaded only once the inputs are valid:
 * invalid ones are reported sooner.
 */
export const runs = () => import('./all-operations.ts')

/** The post step of every action that brings a cluster up. */
export const endJob = async (kit: Kit<string>, step: EndedStep): Promise<void> =>
  (await runs()).endJob(kit, step)
