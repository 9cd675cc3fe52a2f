import { randomInt } from 'node:crypto'

// No vowels, so that no name spells a word.
const ALPHABET = 'bcdfghjklmnpqrstvwxz0123456789'

/**
 * A name for a cluster that has none, of at most 21 characters: `pr-42-x7k2m9q4bd` in a pull request's events, else `ci-<run number>-…`.
 * The role for pull requests may only touch `pr-*`.
 *
 * The end is random (49 bits), because nothing that an action gets distinguishes all jobs of a run: the entries of a matrix have the same
 * GITHUB_JOB, and so have two calls of a reusable workflow.
 */
export function newClusterName(env: Readonly<Record<string, string | undefined>>): string {
  const isPullRequest = env['GITHUB_EVENT_NAME']?.startsWith('pull_request')
  const number = isPullRequest ? env['GITHUB_REF']?.split('/')[2] : env['GITHUB_RUN_NUMBER']
  const random = Array.from({ length: 10 }, () => ALPHABET[randomInt(ALPHABET.length)]).join('')
  return [isPullRequest ? 'pr' : 'ci', ...(/^\d{1,7}$/.test(number ?? '') ? [number] : []), random].join('-')
}
