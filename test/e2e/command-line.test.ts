import { execFile } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from '@jest/globals'
import { exitAt } from '../../bench/exits.ts'
import { ensureKubernetesClients } from '../../local-cloud/src/host/tools/kubernetes-clients.ts'
import { dist, FAST, startCloud } from './cloud.ts'

// Tests the program as in another CI system or on a laptop: with credentials, and a command to run with the cluster.

const SMALL = ['--servers', '1', '--agents', '0', '--balancer', 'none', '--no-wireguard', '--checks', 'etcd']

let cloud = { env: {}, urls: {}, endpoint: '', stop: () => {} }
beforeAll(async () => {
  cloud = await startCloud('light', FAST)
})
afterAll(() => cloud.stop())

const cache = mkdtempSync(join(tmpdir(), 'kubectl-cache-'))
afterAll(() => rmSync(cache, { recursive: true }))

/** Runs the program as in a CI system other than GitHub. */
const run = (...args) =>
  new Promise((resolve) => {
    const env = { PATH: process.env.PATH, HOME: process.env.HOME, ...cloud.env }
    execFile(process.execPath, [join(dist, 'cli/index.js'), ...args], { env }, (error, stdout, stderr) =>
      resolve({ exitCode: error ? error.code : 0, stdout, stderr }),
    )
  })

const urls = () => Object.entries(cloud.urls).flatMap(([name, url]) => [`--${name}`, url])
const existing = async () => (await fetch(`${cloud.endpoint}/_local-cloud/resources`)).json()

test('up runs a command as soon as the nodes are ready, returns its exit code, and deletes the cluster after the verdict', async () => {
  const command = [
    'sh',
    '-c',
    '"$0" --cache-dir "$1" get nodes -o name && exit 7',
    ensureKubernetesClients(() => {}).kubectl,
    cache,
  ]
  const { exitCode, stdout, stderr } = await run(
    ...['up', 'pr-1', ...SMALL, ...urls(), '--create-vpc'],
    ...['--wait-for', 'nodes', '--teardown', 'always', '--', ...command],
  )
  expect(stderr).toMatch(/VPC vpc-\w+ \(10\.40\.0\.0\/16\) with public subnets in eu-west-1a, \S+b, \S+c/)
  expect(stderr).toMatch(/not verified yet[\s\S]*pr-1 passed the selected checks[\s\S]*nothing is left/)
  expect(stdout).toBe('node/pr-1-server-1\n')
  expect(exitCode).toBe(7)
  expect((await existing()).filter(({ managed }) => !managed)).toEqual([])
})

test('Ctrl-C with `| tee`, which ends first, deletes the cluster', async () => {
  const account = {
    endpoint: cloud.endpoint,
    accessKeyId: cloud.env.AWS_ACCESS_KEY_ID,
    secretAccessKey: cloud.env.AWS_SECRET_ACCESS_KEY,
  }
  const place = {
    dist,
    cloud: { ...account, inputs: cloud.urls, listResources: existing, stop: async () => {} },
  }
  const end = { way: 'SIGINT with a closed pipe', moment: 'machine starts', cluster: 'pr-3' } as const
  expect((await exitAt(place, end)).failure).toBeUndefined()
})

test('a program that does not exist is reported before anything is created', async () => {
  const { exitCode, stderr } = await run('up', 'pr-4', ...SMALL, ...urls(), '--', 'no-such-program')
  expect([exitCode, stderr]).toEqual([127, 'no-such-program: no such program on the PATH\n'])
  expect((await existing()).filter(({ managed }) => !managed)).toEqual([])
})
