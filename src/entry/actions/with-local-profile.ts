import type * as z from 'zod'
import type { SelectedCluster } from './job-cluster.ts'

/** The values of a step or command in a job with a local cloud, whose disk has no room for the images of the conformance tests. */
export function withLocalProfile(
  inputs: z.ZodRawShape,
  { values, config }: SelectedCluster,
): SelectedCluster['values'] {
  const isSet = Boolean(values['profile']?.trim()) || 'profile' in config
  return 'profile' in inputs && !isSet ? { ...values, profile: 'local' } : values
}
