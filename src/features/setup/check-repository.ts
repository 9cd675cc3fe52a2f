import { spawnSync } from 'node:child_process'
import type { Repository } from '../../decisions/permissions/repository.ts'
import { UserError } from '../../runtime/errors.ts'
import { idKeyOf } from './trust.ts'

export function validateRepository(repository: Repository, id: string | undefined): void {
  const { path, gitlab } = repository
  if (!gitlab && !/^[\w-]+\/[^/]+$/.test(path))
    throw new UserError(`repository: ${path} is not a GitHub repository in the form OWNER/NAME`, {
      code: 'invalid-repository',
      hint: 'Leave out the host name. For a project on GitLab, add --gitlab gitlab.com.',
    })
  if (path.toLowerCase().startsWith(`${gitlab}/`) || path.includes('/-/'))
    throw new UserError(`repository: ${path} is a URL, and not the path of a project`, {
      code: 'invalid-repository',
      hint: 'Leave out the host name, and anything from /-/ on.',
    })
  if (id && !idKeyOf(repository))
    throw new UserError(`repository-id: AWS can’t check the id of a project on ${gitlab}`, {
      code: 'invalid-repository',
      hint: 'Remove it, and delete the stack before you rename or delete the project.',
    })
}

// Both https://user@host:443/path.git and git@host:path.git.
const REMOTE = /^(?:\w+:\/\/)?(?:[^/]*@)?([^/:]+)(?::\d+\/|[:/])(.+?)(?:\.git)?\/?$/

/** The repository's name in a remote of the current directory, if it differs only in case. Undefined outside a clone, or without Git. */
export function findOtherSpelling({ path, gitlab = 'github.com' }: Repository): string | undefined {
  const { stdout } = spawnSync('git', ['remote', '--verbose'], { encoding: 'utf8', timeout: 5000 })
  const spellings = (stdout ?? '').split(/\s+/).flatMap((word) => {
    const [, host, name] = REMOTE.exec(word) ?? []
    return host?.toLowerCase() === gitlab && name?.toLowerCase() === path.toLowerCase() ? [name] : []
  })
  return spellings.includes(path) ? undefined : spellings[0]
}
