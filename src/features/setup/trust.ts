import { issuerOf, type Repository } from '../../decisions/permissions/repository.ts'

/** The audiences of OIDC tokens. The second one is for China. */
export const AUDIENCES = ['sts.amazonaws.com', 'sts.amazonaws.com.cn']

/** The condition key with a repository's id. The Service Authorization Reference has none for a self-managed GitLab. */
export function idKeyOf(repository: Repository): string | undefined {
  if (!repository.gitlab) return `${issuerOf(repository)}:repository_id`
  return repository.gitlab === 'gitlab.com' ? 'gitlab.com:project_id' : undefined
}

/**
 * The condition on the OIDC token of a job on `branch`, or of a pull request if `branch` is undefined. GitLab's subject doesn't tell merge requests from
 * other pipelines, so there it is any branch of the project.
 * @param id the repository's id, which nobody can take over with its name
 */
export function trustCondition(repository: Repository, branch?: string, id?: string): object {
  const { path, gitlab } = repository
  const subject = `${issuerOf(repository)}:sub`
  const idKey = idKeyOf(repository)
  const StringEquals = { [`${issuerOf(repository)}:aud`]: AUDIENCES, ...(id && idKey && { [idKey]: id }) }
  const subjects = trustedSubjects(repository, branch)
  if (gitlab) return { StringEquals, StringLike: { [subject]: subjects[0] } }
  const [, name] = path.split('/')
  return {
    StringEquals,
    StringLike: { [subject]: subjects },
    // Otherwise the first * could cover another repository of the owner, which has our name in a later part of a customized subject.
    StringNotLike: { [subject]: `repo:*:*/${name}@*` },
  }
}

/** The patterns for the token's subject. IAM compares them case-sensitively. */
export function trustedSubjects({ path, gitlab }: Repository, branch?: string): string[] {
  if (gitlab) return [`project_path:${path}:ref_type:branch:ref:${branch ?? '*'}`]
  const [owner, name] = path.split('/')
  const end = branch ? `ref:refs/heads/${branch}` : 'pull_request'
  // The second form has ids, which only GitHub's API knows. No name can contain an @.
  return [`repo:${path}:${end}`, `repo:${owner}@*/${name}@*:${end}`]
}
