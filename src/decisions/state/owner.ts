import { type Tags, tagKeys } from './tags.ts'

/** A run, as the tags of what it has created name it. */
export interface Creator {
  readonly run: string
  readonly repository: string
}

export function readCreator(tags: Tags | undefined): Creator | undefined {
  const { [tagKeys.run]: run, [tagKeys.repository]: repository } = tags ?? {}
  return run && repository ? { run, repository } : undefined
}

const GITHUB_RUN = /^\d+-\d+$/
const GITLAB_PIPELINE = /\/pipelines\/\d+$/

/**
 * The repository of a run on GitHub or GitLab. A person at a terminal has none. Nor has a build of Jenkins or Buildkite: it names only its
 * job or pipeline, and one repository often has several.
 */
export const runRepository = ({ run, repository }: Creator): string | undefined =>
  repository.includes('/') && (GITHUB_RUN.test(run) || GITLAB_PIPELINE.test(run)) ? repository : undefined

/**
 * The repository `owner`, if `caller` may not use what it owns. Letter case doesn't count on GitHub or GitLab.
 * @param named the input `cluster-owner`
 */
export function foreignOwner(
  owner: string | undefined,
  caller: Creator,
  named: string | undefined,
): string | undefined {
  const allowed = [runRepository(caller), named].flatMap((name) => name?.toLowerCase() ?? [])
  return owner && allowed.length && !allowed.includes(owner.toLowerCase()) ? owner : undefined
}
