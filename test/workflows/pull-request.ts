/** The part of a `pull_request` event's payload that our workflows use. `repository` is that of the branch. */
export const pullRequest = ({ repository, login = 'somebody' }: { repository: string; login?: string }) => ({
  number: 42,
  repository: { id: '1296269', default_branch: 'main' },
  pull_request: {
    number: 42,
    head: { sha: '6dcb09b5b57875f334f61aebed695e2e4193db5e', ref: 'topic', repo: { full_name: repository } },
    base: { ref: 'main' },
    user: { login },
  },
})
