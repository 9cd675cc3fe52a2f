import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, relative } from 'node:path'
import { messageOf, UserError } from '../../../../src/runtime/errors.ts'
import { run } from '../run.ts'

/** Where the repositories are: a URL or a directory, with `{owner}` and `{name}` in it. */
export const GITHUB = 'https://github.com/{owner}/{name}'

export interface Checkout {
  /** `owner/name` */
  readonly repository: string
  /** A tag, or the beginning of a commit's hash. */
  readonly ref: string
}

/** The texts of a repository's files, by path. */
export type Files = ReadonlyMap<string, string>

const SOURCE = /(\.(go|yaml|service|sh)|^go\.mod|^Dockerfile|^scripts\/[\w-]+|^Documentation\/cmdref\/.*)$/
const NOT_SHIPPED =
  /_test\.go$|_windows\.go$|(^|\/)(vendor|tests?|testdata|integration|examples|contrib|\.github)\//

/** A message that survives only in a comment is gone. */
const GO_COMMENT = /^\s*\/\/.*$/gm

const DOWNLOAD_MS = 5 * 60_000

function locate(from: string, repository: string): string {
  const [owner = '', name = ''] = repository.split('/')
  return from.replace('{owner}', owner).replace('{name}', name)
}

/** @throws UserError if the repository can't be read */
export function listTags(from: string, repository: string): string[] {
  const place = locate(from, repository)
  try {
    return run('git', ['ls-remote', '--tags', '--refs', place]).match(/(?<=refs\/tags\/).*/g) ?? []
  } catch (error) {
    throw unreadable(place, error)
  }
}

/** The code that a commit ships, without its tests and dependencies. @throws UserError if it can't be read */
export async function readFiles(from: string, { repository, ref }: Checkout): Promise<Files> {
  const place = locate(from, repository)
  const scratch = mkdtempSync(join(tmpdir(), 'rke2-sources-'))
  try {
    const archive = join(scratch, 'archive')
    if (/^https?:/.test(place)) await download(`${place}/archive/${encodeURIComponent(ref)}.tar.gz`, archive)
    else run('git', ['-C', place, 'archive', '--prefix=top/', `--output=${archive}`, ref, ':!vendor'])
    run('tar', ['-xf', archive, '-C', scratch, '--strip-components=1', '--exclude=vendor'])
    return readDirectory(scratch)
  } catch (error) {
    throw unreadable(`${ref} of ${place}`, error)
  } finally {
    rmSync(scratch, { recursive: true, force: true })
  }
}

/** Git can't fetch a commit by the short hash that go.mod has, but GitHub serves its archive. */
async function download(url: string, file: string): Promise<void> {
  const response = await fetch(url, { signal: AbortSignal.timeout(DOWNLOAD_MS) })
  if (!response.ok) throw new Error(`the server returned ${response.status}`)
  writeFileSync(file, await response.bytes())
}

function readDirectory(directory: string): Files {
  const paths = readdirSync(directory, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => relative(directory, join(parentPath, name)))
    .filter((path) => SOURCE.test(path) && !NOT_SHIPPED.test(path))
  return new Map(
    paths.map((path) => [path, readFileSync(join(directory, path), 'utf8').replace(GO_COMMENT, '')]),
  )
}

const unreadable = (what: string, cause: unknown) =>
  new UserError(`cannot read ${what}: ${messageOf(cause)}`, {
    hint: 'Check --from. A local clone may need git fetch --tags.',
    cause,
  })
