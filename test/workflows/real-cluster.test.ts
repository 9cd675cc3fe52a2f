import { spawnSync } from 'node:child_process'
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, test } from '@jest/globals'
import { parse, stringify } from 'yaml'
import { notPreinstalled } from '../../local-cloud/src/host/preinstall/release-disk.ts'
import { DEFAULT_MINOR } from '../../src/decisions/rke2/default-minor.ts'
import { runWorkflow } from './act.ts'
import { makeCaller, OURS, OURS_REF, root, writeWorkflow } from './repositories.ts'
import { actionOf, REUSABLE, type Step, textOf, workflowOf } from './workflow-files.ts'

const FILE = `${REUSABLE}/real-cluster.yml`
const { jobs } = workflowOf(FILE)
const CLUSTER = '$/actions/cluster'

test.each([
  ['readme', 0],
  ['failover', 1],
  ['hardened', 2],
])('the job %s has the documented steps, word for word, and is red after a warning', (job, nth) => {
  const pages = textOf('docs/tutorial-pull-request.md').split('## Next steps')[1] + textOf('docs/recipes.md')
  const [, steps = ''] = [...pages.matchAll(/^```yaml\n(.*?)^```/gms)][nth] ?? []
  const ours = steps
    .replace(`${OURS}@${OURS_REF}`, () => CLUSTER)
    .replace(new RegExp(`${OURS}(/\\S+)@${OURS_REF}`), (_, path) => `$${path}`)
    .replaceAll(/^(?=.)/gm, '      ')
  // With an empty line after them, so that the last one has no further keys.
  expect(new RegExp(`^ {2}${job}:\\n.*?^ {2}\\S`, 'ms').exec(textOf(FILE))?.[0]).toContain(`\n${ours}\n`)
  expect(jobs[job]?.steps).toContainEqual(expect.objectContaining({ run: '../check-start.sh' }))
  expect(actionOf('actions/cluster/action.yml').inputs).toEqual(actionOf('action.yml').inputs)
})

test.each([
  ['unpacking RKE2', 0, 0],
  [notPreinstalled('containerd did not start'), 0, 1],
  ['unpacking RKE2', 1, 1],
])('after "%s", with kubectl’s exit code %i, check-start.sh exits with %i', (line, ofKubectl, expected) => {
  const home = mkdtempSync(join(tmpdir(), 'check-start-'))
  writeFileSync(join(home, 'local-cloud.log'), `${line}\n`)
  writeFileSync(join(home, 'kubectl'), `#!/bin/sh\nexit ${ofKubectl}`, { mode: 0o755 })
  const env = { RUNNER_TEMP: home, PATH: `${home}:/usr/bin:/bin` }
  const { status } = spawnSync(join(root, 'test/real-cluster/check-start.sh'), { env })
  rmSync(home, { recursive: true })
  expect(status).toBe(expected)
})

/** What the programs print on a server that has taken every quick way. */
const QUICK = { link: 'true', script: 'true', journal: '', values: '{}', bootstrap: 'true', load: 'loaded' }

test.each([
  [{}, ''],
  [{ link: 'false' }, 'by itself'],
  [{ script: 'false' }, 'skip-waits'],
  [{ journal: 'Pod for etcd not synced (pod sandbox not found), retrying' }, 'has paused'],
  [{ values: '' }, 'without our values'],
  [{ bootstrap: 'false' }, 'waited for Cilium'],
  [{ load: 'images go through the tunnel, which is much slower than S3' }, 'through S3'],
])('with %j, check-shortcuts.sh says "%s"', (slow, message) => {
  const home = mkdtempSync(join(tmpdir(), 'check-shortcuts-'))
  const programs = {
    docker: 'true',
    kubectl: 'case $* in *bootstrap*) echo "$bootstrap";; *) echo "$values";; esac',
    'rke2-action':
      'case $* in load*) echo "$load";; *journalctl*) echo "$journal";; *skip-waits*) $script;; *) $link;; esac',
  }
  for (const [name, script] of Object.entries(programs))
    writeFileSync(join(home, name), `#!/bin/sh\n${script}`, { mode: 0o755 })
  const env = { ...QUICK, ...slow, PATH: `${home}:/usr/bin:/bin` }
  const script = join(root, 'test/real-cluster/check-shortcuts.sh')
  const { status, stderr } = spawnSync(script, { env, encoding: 'utf8' })
  rmSync(home, { recursive: true })
  expect(stderr).toContain(message)
  expect(status).toBe(message ? 1 : 0)
})

test('the job one-step checks the shortcuts', () => {
  expect(jobs['one-step']?.steps.map(({ run }) => run)).toContain('test/real-cluster/check-shortcuts.sh')
})

test('it runs on both versions of Ubuntu, and on arm64', () => {
  expect(jobs['readme']?.['strategy']).toMatchObject({
    matrix: { runner: ['ubuntu-24.04', 'ubuntu-26.04', 'ubuntu-24.04-arm'] },
  })
})

test('without a version, every job runs the release that users get', () => {
  const defaults = [...textOf(FILE).matchAll(/inputs\.rke2 \|\| '(.*?)'/g)].map(([, version]) => version)
  const { rke2 } = parse(textOf(FILE)).on.workflow_dispatch.inputs
  expect([...new Set([...defaults, rke2.default])]).toEqual([DEFAULT_MINOR])
})

test('a private repository skips the jobs with more than three servers', () => {
  const inPrivate = Object.values(jobs).filter((job) => !job.if?.includes('!github.event.repository.private'))
  const clusters = inPrivate.flatMap(({ steps }) => steps.filter(({ uses }) => uses === CLUSTER))
  const sizes = clusters.map(({ with: { cloud, servers, agents } }) => ({ cloud, servers, agents }))
  expect(sizes).toEqual([
    { cloud: 'local' },
    { cloud: 'local' },
    { cloud: 'local', servers: 3 },
    { cloud: 'local' },
  ])
})

describe('the job readme under act, with stand-ins for the cluster and for Docker', () => {
  const site = mkdtempSync(join(tmpdir(), 'rke2-action-readme-'))
  afterAll(() => rmSync(site, { recursive: true, force: true }))

  // The files `cluster` and `network` exist while the cluster and the container's network do.
  const PROGRAMS = {
    docker:
      'case $1 in build) test -f Dockerfile;; run) touch "$STATE/network";; exec) test -f "$STATE/network";; esac',
    helm: 'test -f "$3/Chart.yaml"',
    curl: 'test -f "$STATE/network"',
    kubectl: 'test -f "$STATE/cluster" && case $* in *curl*) cat index.html;; *orders*) echo order;; esac',
  }
  const STAND_IN = {
    'action.yml': 'name: cluster\ndescription: x\nruns: { using: node24, main: main.cjs, post: post.cjs }\n',
    'main.cjs': `const fs = require('fs'), file = process.env.STATE + '/cluster'
      fs.writeFileSync(file, '')
      fs.writeFileSync(process.env.RUNNER_TEMP + '/local-cloud.log', '')
      fs.appendFileSync(process.env.GITHUB_ENV, 'KUBECONFIG=' + file + '\\n')`,
    'post.cjs': `for (const name of process.env.DELETES.split(' ')) require('fs').rmSync(process.env.STATE + '/' + name)`,
  }

  /** @param deletes what the cluster's post step deletes */
  async function run(deletes: string, change = (steps: Step[]) => steps) {
    const [repository = '', ours = '', state = ''] = ['repository', 'ours', 'state'].map((name) =>
      mkdtempSync(join(site, name)),
    )
    for (const [name, script] of Object.entries(PROGRAMS))
      writeFileSync(join(state, name), `#!/bin/sh\n${script}\n`, { mode: 0o755 })
    for (const [name, text] of Object.entries(STAND_IN)) writeFileSync(join(ours, name), text)
    makeCaller(repository)
    cpSync(join(root, 'test/real-cluster'), join(repository, 'test/real-cluster'), { recursive: true })
    const text = readFileSync(join(root, FILE), 'utf8').replaceAll(CLUSTER, `${OURS}@${OURS_REF}`)
    const { strategy: _, steps, ...job } = parse(text).jobs.readme
    const readme = { ...job, 'runs-on': 'ubuntu-24.04', steps: change(steps) }
    writeWorkflow(repository, 'readme', stringify({ on: 'push', jobs: { readme } }))
    return await runWorkflow({
      repository,
      workflow: 'readme',
      event: 'push',
      repositories: { [`${OURS}@${OURS_REF}`]: ours },
      programs: state,
      env: { STATE: state, DELETES: deletes, npm_config_update_notifier: 'false' },
    })
  }

  test('it passes if the container outlives the cluster', async () => {
    const { exitCode, log } = await run('cluster')
    expect(log).toMatch(/pass 2[\s\S]*network beside the cluster[\s\S]*network after the cluster's cleanup/)
    expect(exitCode).toBe(0)
  })

  test('it fails if the cleanup takes the container’s network', async () => {
    expect(await run('cluster network')).toMatchObject({
      jobs: { 'readme.yml/readme': 'failure' },
      annotations: ["error: The container's published port does not answer after the cluster's cleanup."],
    })
  })

  test('it fails if the check would run before the cleanup', async () => {
    const isCheck = ({ uses }: Step) => Number(uses?.endsWith('/bystander') ?? false)
    expect(await run('cluster', (steps) => steps.toSorted((a, b) => isCheck(a) - isCheck(b)))).toMatchObject({
      jobs: { 'readme.yml/readme': 'failure' },
      annotations: [expect.stringContaining('The cluster still answers')],
    })
  })
})
