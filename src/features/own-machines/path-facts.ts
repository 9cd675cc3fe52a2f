import * as z from 'zod'

const unusablePath = z.object({
  /** What we, RKE2 or Cilium write to or run from. */
  path: z.string(),
  kind: z.enum([
    'dangling-link',
    'not-a-directory',
    'read-only',
    'immutable',
    'unwritable',
    'noexec',
    'full',
    'no-inodes',
    'evicts',
    'no-overlay',
    'not-roots',
  ]),
  /** The link, file, directory or mount point to repair. */
  place: z.string(),
  detail: z.string(),
})
export type UnusablePath = z.output<typeof unusablePath>

/** What machine_paths.py reports. */
export const pathFacts = z.object({
  unusablePaths: z.array(unusablePath),
  /** Bytes of the file system that RKE2's data will be on. */
  disk: z.number(),
  free: z.number(),
  /** How long a write of etcd would take on this disk, in ms; null if it was not measured. */
  syncMs: z.number().nullable(),
  /** Programs of other Kubernetes distributions, and paths of RKE2 that have files already. */
  others: z.array(z.string()),
})
