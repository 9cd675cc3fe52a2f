import type { Release, Snapshot } from './snapshot.ts'

/** Whether Helm has failed, was interrupted, or has a test that failed. */
export const hasFailed = ({ status, hooks }: Release): boolean =>
  /^(failed|pending-|uninstalling)/.test(status) || hooks.some(({ phase }) => phase === 'Failed')

/** The last revision of each release. */
export const lastRevisions = (releases: readonly Release[]): Release[] =>
  releases.filter(
    ({ namespace, name, revision }) =>
      !releases.some(
        (other) => other.namespace === namespace && other.name === name && other.revision > revision,
      ),
  )

/** A release of this namespace whose last revision has failed. */
export const findFailedRelease = ({ releases }: Snapshot, namespace: string): Release | undefined =>
  lastRevisions(releases.filter((release) => release.namespace === namespace)).find(hasFailed)
