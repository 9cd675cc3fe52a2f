import type * as z from 'zod'
import type { SelectedCluster } from '../../../../entry/actions/job-cluster.ts'
import { localDefaults } from '../../decisions/local-settings.ts'

/** The values of a step or command in a job with a local cloud, whose disk has no room for the images of the conformance tests. */
export function withLocalProfile(
  inputs: z.ZodRawShape,
  { values, config }: SelectedCluster,
): SelectedCluster['values'] {
  const { profile } = localDefaults((input) => Boolean(values[input]?.trim()) || input in config)
  return profile && 'profile' in inputs ? { ...values, profile } : values
}
