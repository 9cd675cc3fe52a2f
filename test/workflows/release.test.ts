import { execFileSync, spawnSync } from 'node:child_process'
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { afterAll, expect, test } from '@jest/globals'
import { OURS_REF, root } from './repositories.ts'
import { CALLERS, callers, REUSABLE, textOf, workflowOf } from './workflow-files.ts'

const directory = mkdtempSync(join(tmpdir(), 'rke2-action-release-'))
const called = join(directory, 'called')
afterAll(() => rmSync(directory, { recursive: true, force: true }))

const { jobs } = workflowOf(`${REUSABLE}/release.yml`)

// Fake commands of a runner, with some tags and releases. They log requested changes.
const commands = {
  gh: `last=\${!#}
case "$*" in
  *matching-refs*) for tag in $TAGS; do [[ refs/tags/$tag != refs/\${last#*matching-refs/}* ]] || echo "refs/tags/$tag"; done ;;
  *immutable*) echo "$IMMUTABLE" ;;
  *--method* | release*) echo "gh $*" >>'${called}'; [ -z "$REFUSED" ] ;;
  *releases/tags/*) [[ " $RELEASES " == *" \${last##*/} "* ]] ;;
  *) [[ " $TAGS " == *" \${last##*/} "* ]] ;;
esac`,
  docker: `echo "docker $*" >>'${called}'
[ "$1" != manifest ] || exit "\${PRIVATE:-0}"
while [ "$1" != --metadata-file ] && shift; do :; done
[ $# = 0 ] || echo '{"containerimage.digest": "sha256:abc"}' >"$2"`,
}
for (const [name, script] of Object.entries(commands))
  writeFileSync(join(directory, name), `#!/usr/bin/env bash\n${script}\n`, { mode: 0o755 })
mkdirSync(join(directory, 'release'))
writeFileSync(join(directory, 'release/rke2-action.tgz'), '')
writeFileSync(
  join(directory, 'CHANGELOG.md'),
  '# Changelog\n## Unreleased\nSoon.\n## 1.10.0\n### Do\nSet `$ttl`, see [it](docs/a.md#b) and [us](https://example.com).\n## 1.9.0\nOld.\n',
)

/** Runs the scripts of a job as GitHub does, for a tag of a repository that has these tags and releases. */
function runJob(
  job: string,
  {
    tag = 'v1.10.0',
    tags = '',
    releases = '',
    version = '1.10.0',
    immutable = 'true',
    refused = '',
    unreadable = '',
  } = {},
) {
  for (const file of [called, join(directory, 'output')]) writeFileSync(file, '')
  writeFileSync(join(directory, 'package.json'), JSON.stringify({ version }))
  // The files of the release are there already.
  const scripts =
    jobs[job]?.steps.flatMap(({ run }) =>
      run && !run.includes('>release/') && !run.includes('>"release/') ? `(${run})` : [],
    ) ?? []
  const { status, stdout } = spawnSync(
    'bash',
    ['--noprofile', '--norc', '-eo', 'pipefail', '-c', scripts.join('\n')],
    {
      cwd: directory,
      encoding: 'utf8',
      env: {
        PATH: `${directory}:${process.env['PATH']}`,
        TAGS: tags,
        RELEASES: releases,
        IMMUTABLE: immutable,
        REFUSED: refused,
        PRIVATE: unreadable,
        GH_TOKEN: 'token',
        GITHUB_ACTOR: 'octocat',
        GITHUB_SHA: '6dcb09b',
        RUNNER_TEMP: directory,
        GITHUB_REF: `refs/tags/${tag}`,
        GITHUB_REF_NAME: tag,
        GITHUB_OUTPUT: join(directory, 'output'),
        GITHUB_REPOSITORY: 'Octo/ours',
        GITHUB_SERVER_URL: 'https://github.com',
      },
    },
  )
  return { status, stdout, calls: readFileSync(called, 'utf8') }
}

test.each([
  ['1.10.0', 0, ''],
  ['1.9.0', 1, 'package.json has version 1.9.0'],
])('the tag v1.10.0 with package.json at %s: exit %i', (version, status, message) => {
  expect(runJob('version', { version })).toEqual({
    status,
    stdout: expect.stringContaining(message),
    calls: '',
  })
})

test('a version 0 would move v0, which no example names', () => {
  expect(runJob('version', { tag: 'v0.2.0', version: '0.2.0' })).toMatchObject({
    status: 1,
    stdout: expect.stringMatching(/^::error::.*npm run release -- 1\.0\.0/),
  })
})

test('a published release is not made again, as its image would change', () => {
  const { status, stdout } = runJob('version', { releases: 'v1.9.0 v1.10.0' })
  expect({ status, stdout }).toEqual({
    status: 1,
    stdout: expect.stringMatching(/^::error::v1\.10\.0 is published.*"Re-run failed jobs"/),
  })
})

test('an image has the name of the repository, its version, and a digest to attest', () => {
  const { status, calls } = runJob('image')
  expect({ status, calls }).toEqual({
    status: 0,
    calls: expect.stringMatching(/buildx build --push .* --tag ghcr\.io\/octo\/ours:1\.10\.0 \.$/m),
  })
  expect(readFileSync(join(directory, 'output'), 'utf8')).toBe('image=ghcr.io/octo/ours\ndigest=sha256:abc\n')
})

test('an image that needs a login is mentioned', () => {
  expect(runJob('image', { unreadable: '1' })).toMatchObject({
    status: 0,
    stdout: expect.stringMatching(/^::notice::ghcr\.io\/octo\/ours can't be pulled without a login/),
  })
})

test.each([
  ['the newest version', { tags: 'v1 v1.9.0 v1.10.0 v1.11.0-rc.1' }, /--latest=true --notes /],
  ['a fix of an older one', { tags: 'v1 v1.9.9 v1.10.0 v2 v2.0.0' }, /--latest=false --notes /],
  [
    'a pre-release',
    { tag: 'v2.0.0-rc.2', tags: 'v1 v1.10.0 v2.0.0-rc.1 v2.0.0-rc.2' },
    /--prerelease --notes /,
  ],
  ['the first version', { tags: 'v1.10.0' }, /--latest=true --notes /],
  ['the first pre-release of all', { tag: 'v1.0.0-rc.1', tags: 'v1.0.0-rc.1' }, /--prerelease --notes /],
])('%s is published with its files in one go', (_, release, option) => {
  const { status, stdout, calls } = runJob('publish', release)
  expect({ status, stdout, calls }).toEqual({ status: 0, stdout: '', calls: expect.stringMatching(option) })
  expect(calls).toMatch(/^gh release create v\S+ release\/rke2-action\.tgz --verify-tag /)
  expect(calls).toContain('uses: Octo/ours@6dcb09b # v')
})

test.each([
  [
    'v1.10.0',
    '### Do\nSet `$ttl`, see [it](https://github.com/Octo/ours/blob/v1.10.0/docs/a.md#b) and [us](https://example.com).',
  ],
  ['v1.11.0-rc.1', 'Soon.'],
  ['v1.10.1', ''],
])('%s takes its notes from the changelog', (tag, notes) => {
  expect(runJob('publish', { tag, tags: tag }).calls).toContain(`--notes ${notes}\n\n### Install\n`)
})

test('a job that is run again finds its release', () => {
  expect(runJob('publish', { tags: 'v1.10.0', releases: 'v1.10.0' })).toMatchObject({ status: 0, calls: '' })
})

test('a release that can still be changed is warned about', () => {
  const { stdout } = runJob('publish', { tags: 'v1.10.0', immutable: 'false' })
  expect(stdout).toMatch(/^::warning::v1\.10\.0 can still be changed: select "Enable release immutability"/)
})

test.each([
  [
    'the first release creates the major tag',
    'v1.10.0',
    [
      /imagetools create --tag ghcr\.io\/octo\/ours:1 ghcr\.io\/octo\/ours:1\.10\.0/,
      /--method POST repos\/Octo\/ours\/git\/refs .*ref=refs\/tags\/v1 .*sha=6dcb09b/,
    ],
  ],
  [
    'a newer release moves it, also with existing pre-releases',
    'v1 v1.9.0 v1.10.0 v1.11.0-rc.1 v2.0.0',
    [/imagetools create/, /--method PATCH repos\/Octo\/ours\/git\/refs\/tags\/v1 .*force=true .*sha=6dcb09b/],
  ],
  ['a fix of an older one does not', 'v1 v1.10.0 v1.11.0', []],
])('%s', (_, tags, expected) => {
  const { status, calls } = runJob('move-major-tag', { tags })
  const changes = calls.split('\n').filter((call) => /--method|imagetools/.test(call))
  expect({ status, changes }).toEqual({
    status: 0,
    changes: expected.map((call) => expect.stringMatching(call)),
  })
})

test('a major tag that GitHub does not let the job move: the error has the command', () => {
  const { status, stdout, calls } = runJob('move-major-tag', { tags: 'v1 v1.10.0', refused: 'yes' })
  expect(status).toBe(1)
  expect(stdout).toMatch(/^::error::.* git push --force origin 6dcb09b:refs\/tags\/v1$/m)
  expect(calls).toContain('imagetools create')
})

test('a pre-release moves no major tag', () => {
  expect(jobs['move-major-tag']?.if).toContain("!contains(github.ref_name, '-')")
})

test('a release has the workflows to copy, with every action pinned to a commit', () => {
  const cwd = join(directory, 'checkout')
  cpSync(join(root, CALLERS), join(cwd, CALLERS), { recursive: true })
  mkdirSync(join(cwd, 'release'))
  const script = jobs['publish']?.steps.find(({ run }) => run?.includes(`${CALLERS}/`))?.run ?? ''
  const sha = '6dcb09b5b57875f334f61aebed695e2e4193db5e'
  const env = { PATH: process.env['PATH'], GITHUB_SHA: sha, GITHUB_REF_NAME: 'v1.10.0' }
  execFileSync('bash', ['-ec', script], { cwd, env, stdio: 'ignore' })
  for (const file of callers) {
    const pinned = readFileSync(join(cwd, 'release', basename(file)), 'utf8')
    expect(pinned.match(/\buses: (?!\S+@[0-9a-f]{40} # v).*/g)).toBeNull()
    expect(pinned.replaceAll(`@${sha} # v1.10.0`, `@${OURS_REF}`)).toBe(textOf(file))
  }
})
