import { hostname, userInfo } from 'node:os'
import { attempt } from '../../runtime/attempt.ts'
import { readJobId } from './job-records.ts'

/** The repository of a run outside of CI. */
const NO_REPOSITORY = 'none'

/** The run that created a resource, as in its tags. Tags can't contain `%`, so URLs have a space instead: see `runUrl`. */
export interface RunIdentity {
  /** Run and attempt on GitHub, "9876543210-1"; elsewhere the URL of the pipeline or build; "user@host" outside of CI. */
  readonly id: string
  /** "owner/name" on GitHub, the project or job elsewhere; "none" outside of CI. */
  readonly repository: string
  /** The job's id, in CI systems that have one; on GitHub, once the job has asked for a cluster. A job may run each script in a container of its own. */
  readonly job?: string | undefined
}

const isGithubRun = (env: NodeJS.ProcessEnv): boolean => Boolean(env['GITHUB_RUN_ID'])

export const isByHand = ({ repository }: RunIdentity): boolean => repository === NO_REPOSITORY

/** @param user returns the name of the user; called only outside of CI */
export function runIdentity(env: NodeJS.ProcessEnv, user: () => string = userAtHost): RunIdentity {
  if (isGithubRun(env))
    return {
      id: `${env['GITHUB_RUN_ID']}-${env['GITHUB_RUN_ATTEMPT'] ?? 1}`,
      repository: env['GITHUB_REPOSITORY'] ?? 'unknown',
      job: readJobId(env),
    }
  const [url, project] = buildOf(env)
  if (!url) return { id: withinTag(user()), repository: NO_REPOSITORY }
  const job = env['CI_JOB_ID'] ?? env['BUILDKITE_JOB_ID']
  return { id: urlWithinTag(url), repository: withinTag(project || 'unknown'), ...(job ? { job } : {}) }
}

/** The URL and the project of a build in other CI systems. Jenkins has a URL only if an administrator has set it. */
function buildOf(env: NodeJS.ProcessEnv): [url?: string | undefined, project?: string | undefined] {
  if (env['GITLAB_CI']) return [env['CI_PIPELINE_URL'], env['CI_PROJECT_PATH']]
  if (env['BUILDKITE'])
    return [
      env['BUILDKITE_BUILD_URL'],
      `${env['BUILDKITE_ORGANIZATION_SLUG']}/${env['BUILDKITE_PIPELINE_SLUG']}`,
    ]
  if (env['BUILD_TAG']?.startsWith('jenkins-'))
    return [env['BUILD_URL'] ?? env['BUILD_TAG'], env['JOB_NAME']?.replaceAll('%2F', '/')]
  return []
}

// A container may run as a user without a name.
const userAtHost = () => `${attempt(() => userInfo().username) ?? `uid ${process.getuid?.()}`}@${hostname()}`

// All AWS services accept the other characters in the value of a tag.
const REFUSED = /[^\p{L}\p{N} _.:/=+@-]/gu
// AWS allows 256 characters, and `held-by` adds a time. The end is kept, since it differs between builds.
const LONGEST = 220

const withinTag = (text: string) => text.replace(REFUSED, '-').slice(-LONGEST)

const urlWithinTag = (url: string) =>
  url
    .replace(REFUSED, (character) =>
      character === '%' ? ' ' : ` ${character.charCodeAt(0).toString(16).toUpperCase()}`,
    )
    .slice(-LONGEST)

/** Restores a URL from a tag. Returns any other text unchanged. */
export const fromTag = (run: string): string => (/^https?:/.test(run) ? run.replaceAll(' ', '%') : run)
