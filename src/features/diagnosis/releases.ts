import type { HelmRelease, Snapshot } from './snapshot.ts'

/** Whether Helm has failed, was interrupted, or has a test that failed. */
export const hasFailed = ({ status, hooks }: HelmRelease): boolean =>
  /^(failed|pending-|uninstalling)/.test(status) || hooks.some(({ phase }) => phase === 'Failed')

/** The last revision of each release. */
export const lastRevisions = (releases: readonly HelmRelease[]): HelmRelease[] =>
  releases.filter(
    ({ namespace, name, revision }) =>
      !releases.some(
        (other) => other.namespace === namespace && other.name === name && other.revision > revision,
      ),
  )

/** A release of this namespace whose last revision has failed. */
export const findFailedRelease = ({ releases }: Snapshot, namespace: string): HelmRelease | undefined =>
  lastRevisions(releases.filter((release) => release.namespace === namespace)).find(hasFailed)

/** Whether the last thing that Helm did to a release of this namespace was a rollback. */
export const isRolledBack = ({ releases }: Snapshot, namespace: string): boolean =>
  lastRevisions(releases).some(
    (release) => release.namespace === namespace && release.message.startsWith('Rollback to'),
  )
