import { execFileSync } from 'node:child_process'
import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { basename, join, resolve } from 'node:path'

export const root = join(import.meta.dirname, '..', '..')

/** The name and version with which workflows/ refers to this repository. */
export const OURS = 'org/rke2-action'
export const OURS_REF = 'v1'

/** Third-party actions with our replacements, as they can't be downloaded from GitHub. */
const STAND_INS = ['aws-actions/configure-aws-credentials', 'actions/upload-artifact', 'actions/cache']

const QUEUE = /^ +queue: max.*\n/m

const REF = /uses: (?<repository>[\w-]+\/[\w-]+)[\w/-]*@(?<ref>[0-9a-f]{40})/g

/**
 * What GitHub hands a job that uses this repository: an archive without what `export-ignore` leaves out, as the working tree
 * stands, and the reusable workflows, which GitHub reads itself.
 * act 0.2.89 does not know `$/` (this repository at the running commit), so here it is written out; nor `job.check_run_id`, in
 * whose place the stand-in of upload-artifact puts a number; nor `queue`, which is left out, as it ignores `concurrency`.
 */
export function copyOurs(directory: string): void {
  mkdirSync(directory, { recursive: true })
  const index = join(directory, '.index')
  const git = (...args: string[]) =>
    execFileSync('git', args, {
      cwd: root,
      env: { ...process.env, GIT_INDEX_FILE: index },
      maxBuffer: 256 * 1024 * 1024,
    })
  // With a copy of the real index, Git reads only the files that have changed.
  const real = execFileSync('git', ['rev-parse', '--git-path', 'index'], { cwd: root, encoding: 'utf8' })
  cpSync(resolve(root, real.trim()), index)
  git('add', '--all')
  const archive = git('archive', git('write-tree').toString().trim())
  execFileSync('tar', ['-x', '-C', directory], { input: archive })
  rmSync(index)
  cpSync(join(root, '.github/workflows'), join(directory, '.github/workflows'), { recursive: true })
  for (const file of yamlFiles(directory)) writeFileSync(file, forAct(readFileSync(file, 'utf8')))
}

/** A workflow or composite action of ours without what act doesn't know: see `copyOurs`. */
export const forAct = (text: string): string =>
  text
    .replace(QUEUE, '')
    .replaceAll(/\$\{\{ job\.check_run_id \}\}/g, 'CHECK-RUN-ID')
    .replaceAll(/uses: \$\/(\S+)/g, `uses: ${OURS}/$1@${OURS_REF}`)

/** Another repository with our caller workflows, copied as the README describes. */
export function makeCaller(directory: string): void {
  for (const file of readdirSync(join(root, 'workflows')).filter((name) => name.endsWith('.yml')))
    writeWorkflow(
      directory,
      basename(file, '.yml'),
      readFileSync(join(root, 'workflows', file), 'utf8')
        .replace(QUEUE, '')
        // act 0.2.89 does not know it.
        .replaceAll('github.repository_id', '1296269'),
    )
  const git = (...args: string[]) =>
    execFileSync('git', ['-c', 'user.name=caller', '-c', 'user.email=caller@example.com', ...args], {
      cwd: directory,
      stdio: 'ignore',
    })
  git('init', '--quiet', '--initial-branch=main')
  git('remote', 'add', 'origin', 'https://github.com/octo/caller')
  git('commit', '--quiet', '--allow-empty', '--message=start')
}

/** The mapping of actions to directories for `runWorkflow`. */
export function localRepositories(ours: string): Record<string, string> {
  const found: Record<string, string> = { [`${OURS}@${OURS_REF}`]: ours }
  const files = [
    ...yamlFiles(ours),
    ...readdirSync(join(root, 'workflows')).map((name) => join(root, 'workflows', name)),
  ]
  for (const file of files)
    for (const { groups } of readFileSync(file, 'utf8').matchAll(REF)) {
      const { repository = '', ref = '' } = groups ?? {}
      if (STAND_INS.includes(repository))
        found[`${repository}@${ref}`] = join(import.meta.dirname, 'stand-ins', repository.split('/')[1] ?? '')
    }
  return found
}

/**
 * Replaces our actions with recorders that have the same inputs and outputs.
 * @param keep actions that are not replaced
 */
export function stubActions(ours: string, keep: readonly string[]): void {
  // act copies the whole repository for each step that uses it.
  for (const unused of ['policies', 'schema', keep.length ? 'dist/local-cloud' : 'dist'])
    rmSync(join(ours, unused), { recursive: true })
  for (const name of actionsIn(ours)) {
    if (keep.includes(name)) continue
    const file = join(ours, 'actions', name, 'action.yml')
    const runs = 'runs:\n  using: node24\n  main: record.mjs\n'
    writeFileSync(file, readFileSync(file, 'utf8').replace(/^runs:\n(( .*)?\n)*/m, runs))
    cpSync(join(import.meta.dirname, 'record.mjs'), join(ours, 'actions', name, 'record.mjs'))
  }
  if (keep.includes('cluster')) return
  // The root action is the same as actions/cluster.
  const stub = readFileSync(join(ours, 'actions/cluster/action.yml'), 'utf8')
  writeFileSync(
    join(ours, 'action.yml'),
    stub.replace('main: record.mjs', 'main: actions/cluster/record.mjs'),
  )
}

/** The names of the folders in a repository's actions/. */
export const actionsIn = (repository: string): string[] =>
  readdirSync(join(repository, 'actions'), { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => name)

export function writeWorkflow(repository: string, name: string, text: string): void {
  mkdirSync(join(repository, '.github', 'workflows'), { recursive: true })
  writeFileSync(join(repository, '.github', 'workflows', `${name}.yml`), text)
}

const yamlFiles = (directory: string): string[] =>
  ['actions', '.github/workflows']
    .flatMap((folder) =>
      readdirSync(join(directory, folder), { recursive: true, encoding: 'utf8' }).map((name) =>
        join(folder, name),
      ),
    )
    .filter((name) => name.endsWith('.yml'))
    .map((name) => join(directory, name))
