import { execFileSync, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { Worker } from 'node:worker_threads'
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals'
import { checkSources } from '../../../bin/build/upstream/sources/check-sources.ts'
import { reliancesOn } from '../../../bin/build/upstream/sources/reliance.ts'

const root = mkdtempSync(join(tmpdir(), 'sources-'))
const clones = `${root}/{owner}/{name}`

/** Commits these files, and tags them. @returns the short hash, as go.mod has it */
function commit(repository: string, tag: string, files: Record<string, string>): string {
  const directory = join(root, repository)
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(directory, path)), { recursive: true })
    writeFileSync(join(directory, path), text)
  }
  const git = (...args) =>
    execFileSync('git', ['-C', directory, '-c', 'user.name=a', '-c', 'user.email=a@example.com', ...args], {
      encoding: 'utf8',
    })
  git('init', '--quiet')
  git('add', '--all')
  git('commit', '--quiet', '--allow-empty', '--message', tag)
  git('tag', tag)
  git('update-server-info')
  return git('rev-parse', 'HEAD').slice(0, 12)
}

function release(tag: string, k3s: Record<string, string>): void {
  const hash = commit('k3s-io/k3s', `for-${tag}`, k3s)
  commit('rancher/rke2', tag, {
    'go.mod': `github.com/k3s-io/helm-controller v0.17.11\ngithub.com/k3s-io/k3s v1.37.4-rc2.0.20261210002923-${hash} // main\n`,
    Dockerfile: 'FROM rancher/hardened-containerd:v2.3.8-k3s1-build20261209 AS containerd\n',
    'scripts/build-images': 'rancher/mirrored-cilium-cilium:v1.20.5\n',
  })
}

/** GitHub's two endpoints: a repository's refs, and the archive of a commit. It has a thread, because git is run synchronously. */
const GITHUB = `
const { execFileSync } = require('node:child_process')
const { readFileSync } = require('node:fs')
const { parentPort, workerData: root } = require('node:worker_threads')
const server = require('node:http').createServer(({ url }, response) => {
  const [, repository, rest] = /^\\/([^/]+\\/[^/]+)\\/([^?]*)/.exec(decodeURIComponent(url))
  const ref = /^archive\\/(.*)\\.tar\\.gz$/.exec(rest)?.[1]
  const archive = ['-C', root + '/' + repository, 'archive', '--format=tar.gz', '--prefix=name-ref/', ref]
  try {
    response.end(ref ? execFileSync('git', archive, { stdio: 'pipe' }) : readFileSync(root + '/' + repository + '/.git/' + rest))
  } catch {
    response.writeHead(404).end()
  }
}).listen(0, '127.0.0.1', () => parentPort.postMessage(server.address().port))`

let [server, github] = [undefined, '']

beforeAll(async () => {
  commit('k3s-io/helm-controller', 'v0.17.11', { 'main.go': '' })
  commit('k3s-io/containerd', 'v2.3.8-k3s1', {
    'cmd/tag.go': 'Name: "tag", Name: "force"',
    'other.go': '"local"',
  })
  commit('cilium/cilium', 'v1.20.5', { 'pkg/a.go': 'const path = "/run/cilium/cilium.sock"' })
  release('v1.36.2+rke2r1', { 'a.go': 'errors.New("is a not a member")' })
  release('v1.36.10+rke2r1', { 'a.go': 'errors.New("is not a member")' })
  release('v1.37.0+rke2r1', {
    'a.go': '// It said: is not a member.\nerrors.New("has left")',
    'a_test.go': '"is not a member"',
    'vendor/b.go': '"is not a member"',
  })
  release('v1.37.1-rc1+rke2r1', { 'a.go': 'errors.New("is not a member")' })
  commit('rancher/rke2', 'v1.35.0+rke2r1', {
    'scripts/build-images': 'rancher/mirrored-cilium-cilium:v9.9.9\n',
  })
  commit('rancher/rke2', 'v1.34.1+rke2r1', { Dockerfile: 'FROM scratch\n' })
  server = new Worker(GITHUB, { eval: true, workerData: root })
  const [port] = await once(server, 'message')
  github = `http://127.0.0.1:${port}/{owner}/{name}`
})

afterAll(async () => {
  await server?.terminate()
  rmSync(root, { recursive: true })
})

const NONE = { message: [], command: [], key: [], path: [] }
const reliances = [
  ...reliancesOn('RKE2', {
    ...NONE,
    message: [
      { ours: 'is a not a member', until: { 36: 5 } },
      { ours: 'is not a member', since: { 36: 5 } },
    ],
  }),
  ...reliancesOn('containerd', { ...NONE, command: [{ ours: 'ctr tag --force', within: ['cmd/'] }] }),
  ...reliancesOn('Cilium', { ...NONE, path: ['cilium/cilium.sock'] }),
]

describe.each([
  ['local clones', () => clones],
  ['a server like GitHub', () => github],
])('from %s', (_, place) => {
  const check = (releases, list = reliances) => checkSources({ releases, from: place(), reliances: list })

  test('a minor means its newest release, and each release has the wording of its time', async () => {
    expect(await check(['v1.36', 'v1.36.2'])).toMatchObject([
      { release: 'v1.36.10+rke2r1', findings: [] },
      { release: 'v1.36.2+rke2r1', findings: [] },
    ])
  })

  test('a message that is left only in a comment, a test or a dependency is gone', async () => {
    const [{ release, report }] = await check(['latest'])
    expect(release).toBe('v1.37.0+rke2r1')
    expect(report).toContain('- message of RKE2: `is not a member`')
  })

  test('a flag of another command does not count', async () => {
    const list = reliancesOn('containerd', {
      ...NONE,
      command: [{ ours: 'ctr tag --local', within: ['cmd/'] }],
    })
    const [{ findings }] = await check(['v1.36'], list)
    expect(findings).toMatchObject([{ ours: 'ctr tag --local', absent: [expect.stringContaining('local')] }])
  })

  test.each([
    ['v1.35', /cannot read v9\.9\.9 of \S+cilium/],
    ['v1.34', /Dockerfile .* does not name the version of k3s-io\/containerd/],
    ['v1.33', /has no release v1\.33/],
  ])('%s, which cannot be read, is an error and no result', async (minor, words) => {
    await expect(check([minor])).rejects.toThrow(words)
  })
})

test.each([
  ['v1.36', 1, '- path of RKE2: `agent/logs/kubelet.log`'],
  ['v1.33', 2, 'has no release v1.33'],
])('the command with %s exits with %i', (minor, code, words) => {
  const args = ['bin/upstream.mjs', '--sources', minor, '--from', clones]
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' })
  expect(stdout + stderr).toContain(words)
  expect(status).toBe(code)
})
