import { spawnSync } from 'node:child_process'
import type { Repository } from '../../decisions/setup/repository.ts'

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
