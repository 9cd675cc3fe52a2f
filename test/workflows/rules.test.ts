import { execFileSync } from 'node:child_process'
import { describe, expect, test } from '@jest/globals'
import { parse } from 'yaml'
import * as z from 'zod'
import { DEFAULT_RELEASE } from '../../local-cloud/src/host/releases/known-releases.ts'
import { examples } from '../docs/examples.ts'
import { OURS, OURS_REF } from './repositories.ts'
import { SIX } from './six-steps.ts'
import { VARS } from './stubbed.ts'
import {
  CALLERS,
  callers,
  callInputsOf,
  composites,
  type Job,
  jobs,
  ownPath,
  REUSABLE,
  reusable,
  type Step,
  steps,
  textOf,
  workflowOf,
  workflows,
} from './workflow-files.ts'

// Rules that can't be tested by a run on this machine: permissions, timeouts, concurrency.

const usesOneOf = ({ steps: all }: Job, owners: RegExp) => all.some(({ uses }) => owners.test(uses ?? ''))

const written = (permissions: Job['permissions'] = {}) =>
  Object.keys(permissions)
    .filter((name) => permissions[name] === 'write')
    .join()

test('every reusable workflow and every caller is tested', () => {
  expect({ reusable: reusable.length, callers: callers.length }).toEqual({ reusable: 8, callers: 15 })
})

describe('every workflow', () => {
  test.each(workflows)('%s grants no permissions by default', (file) => {
    expect(workflowOf(file).permissions).toEqual({})
  })

  test.each(workflows)('%s runs no code of a fork with permissions of this repository', (file) => {
    expect(JSON.stringify(workflowOf(file).on)).not.toMatch(/pull_request_target|workflow_run/)
  })

  // Except ci.yml and compatibility.yml, whose clusters end with their runner.
  test.each(workflows)('%s cancels no run that may have a cluster on AWS', (file) => {
    expect(workflowOf(file).concurrency?.['cancel-in-progress'] ?? false).toBe(
      /\/(ci|compatibility)\.yml$/.test(file),
    )
  })

  test.each(workflows)('%s needs no secret', (file) => {
    const declared = Object.values(workflowOf(file).on.workflow_call?.secrets ?? {})
    expect(declared.filter(({ required }) => required)).toEqual([])
    expect(textOf(file)).not.toMatch(
      /\$\{\{[^}]*\bsecrets\b(?!\.(registries|run-env|RKE2_RUN_ENV) )|secrets: inherit/,
    )
  })

  test.each(callers)('%s reads only variables that the instructions name', (file) => {
    const instructions = `${textOf('workflows/README.md').split('\n|')[0]}${textOf(file).split('\nname:')[0]}`
    const names = [...Object.keys(VARS), ...(textOf(file).match(/(?<=vars\.)\w+/g) ?? [])]
    expect(names.filter((name) => !instructions.includes(name))).toEqual([])
  })

  test.each(['up', 'own-machines', 'local'])('cluster-%s passes the secret registries on', (name) => {
    const { on, jobs: all } = workflowOf(`.github/workflows/cluster-${name}.yml`)
    expect(on).toMatchObject({ workflow_call: { secrets: { registries: { required: false } } } })
    const step = Object.values(all)
      .flatMap(({ steps = [] }) => steps)
      .find(({ id }) => id === 'provision-nodes')
    expect(step?.with?.['registries']).toMatch(/^\$\{\{ secrets\.registries \}\}$/)
  })
})

describe('every job', () => {
  test.each(jobs)('%s lists its permissions', (_, { permissions }) => {
    expect(permissions).toBeDefined()
  })

  test.each(jobs.filter(([, job]) => !job.uses))('%s has a timeout', (name, job) => {
    // Credentials last an hour, unless the action renews them. Our own long jobs have none.
    const mayTakeLong =
      usesOneOf(job, /actions\/upgrade/) ||
      /(cluster-in-git.yml up|ci.yml gate|real-cluster.yml (conformance|day-2))$/.test(name)
    expect(job['timeout-minutes']).toBeLessThanOrEqual(mayTakeLong ? 360 : 60)
  })

  // Otherwise GitHub rejects the whole run, even if the job would be skipped.
  test.each(jobs.filter(([, job]) => job.uses))(
    '%s grants the permissions of the called workflow',
    (_, { uses, permissions }) => {
      const requested = Object.values(workflowOf(ownPath(uses ?? '') ?? '').jobs)
      expect(Object.entries(permissions ?? {})).toEqual(
        expect.arrayContaining(requested.flatMap((job) => Object.entries(job.permissions ?? {}))),
      )
    },
  )

  test.each(jobs.filter(([, job]) => !job.uses))(
    '%s may request an identity token if and only if it assumes a role or signs an attestation',
    (_, job) => {
      const needsToken = usesOneOf(job, /^(aws-actions|actions\/attest)/)
      expect(job.permissions?.['id-token'] ?? 'none').toBe(needsToken ? 'write' : 'none')
    },
  )
})

describe('a reusable workflow', () => {
  const called = jobs.filter(([name]) => reusable.some((file) => name.startsWith(`${file} `)))

  test.each(called)(
    '%s runs where its caller says, and in the environment that the role trusts',
    (_, job) => {
      expect(job['runs-on']).toMatch(/\|\| inputs\.runs-on \|\| 'ubuntu-(latest|24\.04)' \}\}$/)
      expect(job['environment'] ?? '').toMatch(job.permissions?.['id-token'] ? / inputs\.environment / : /^$/)
    },
  )
})

describe('a workflow to copy', () => {
  const copied = jobs.filter(([name]) => name.startsWith(`${CALLERS}/`))
  const labelOf = ({ uses = '', with: given }: Job) =>
    given['runs-on'] ?? callInputsOf(ownPath(uses) ?? '')['runs-on']?.default
  const LABEL = callInputsOf(`${REUSABLE}/cluster-local.yml`)['runs-on']?.default

  // Nodes on the runner have its kernel, programs and AppArmor profiles.
  test.each(copied.filter(([, job]) => job.steps.some((one) => one.with['cloud'] === 'local')))(
    '%s starts its nodes on the same Ubuntu as cluster-local',
    (_, job) => {
      expect(job['runs-on']).toBe(LABEL)
    },
  )

  // The versions of Ubuntu have different major versions of Helm.
  const hasBothClouds = (name: string) => textOf(name.split(' ')[0]).includes('/cluster-local.yml@')
  test.each(copied.filter(([name, job]) => 'run' in job.with && hasBothClouds(name)))(
    '%s gives the user’s command the same tools on both clouds',
    (_, job) => {
      expect(labelOf(job)).toBe(LABEL)
    },
  )
})

describe('this repository on GitHub', () => {
  test('CI runs the same checks as contributors', () => {
    const scripts = jobs.flatMap(([name, job]) =>
      name.endsWith('ci.yml gate') ? job.steps.flatMap((one) => one.run ?? []) : [],
    )
    expect(scripts).toEqual([expect.stringMatching(/^unset .*\nbash \.ci\/run\b.*\n$/)])
  })

  const gate = workflowOf(`${REUSABLE}/ci.yml`).jobs['gate']

  test('the tests don’t see the job that runs them', () => {
    const script = gate?.steps.find(({ run }) => run)?.run?.replace(/bash \.ci\/run.*/, 'env') ?? ''
    const env = { GITHUB_ACTIONS: 'true', GITHUB_OUTPUT: 'file', RUNNER_TEMP: 'folder', STAGE: 'light' }
    const seen = execFileSync('/bin/bash', ['-ec', script], {
      env,
      encoding: 'utf8',
      stdio: ['ignore', 'pipe', 'pipe'],
    })
    expect(seen.match(/^(GITHUB_|RUNNER_|STAGE).*/gm)).toEqual(['STAGE=light'])
  })

  test('each job of the gate has twice the time that CONTRIBUTING.md gives, and 10 minutes for downloads', () => {
    const minutesOf = (command: string) =>
      Number(
        new RegExp(`^\\| \`${command}\` .*?(\\d+) minutes[^|]*\\|$`, 'm').exec(
          textOf('CONTRIBUTING.md'),
        )?.[1],
      )
    const { matrix } = z
      .object({ matrix: z.object({ stage: z.array(z.string()) }) })
      .parse(gate?.['strategy'])
    const minutes = matrix.stage.map((stage) =>
      stage ? minutesOf(`npm test -- ${stage}`) : minutesOf('npm test') + minutesOf('npm test -- slow'),
    )
    expect(gate?.['timeout-minutes']).toBeGreaterThanOrEqual(2 * Math.max(...minutes) + 10)
  })

  test('a release waits only for the tests, the image and one cluster of a fixed version', () => {
    const { jobs: awaited } = workflowOf(ownPath(workflowOf(`${REUSABLE}/release.yml`).jobs['gate']?.uses))
    expect(Object.keys(awaited)).toEqual(['gate', 'image', 'chain'])
    expect(awaited['chain']?.with['rke2-version']).toBe(DEFAULT_RELEASE)
  })

  test('a release waits for the six actions on three real servers, with conformance and a command', () => {
    expect(workflowOf(`${REUSABLE}/ci.yml`).jobs['chain']).toMatchObject({
      uses: `$/${REUSABLE}/cluster-local.yml`,
      with: {
        cloud: 'local',
        servers: 3,
        conformance: 'smoke',
        run: expect.stringContaining('helm install'),
      },
    })
  })

  test('only a release has write permissions, after the checks', () => {
    const writers = jobs.filter(([, { permissions }]) => /contents|packages/.test(written(permissions)))
    expect(writers.map(([name, { needs }]) => [name, needs])).toEqual([
      [`${REUSABLE}/release.yml image`, 'gate'],
      [`${REUSABLE}/release.yml publish`, 'image'],
      [`${REUSABLE}/release.yml move-major-tag`, 'publish'],
    ])
  })
})

test('a deletion keeps a cluster that worked before the run, unless that is its purpose or the cluster is the run’s own', () => {
  const inExamples = examples().flatMap(({ place, text }) =>
    Object.values<Job>(parse(text).jobs ?? {}).map((job): [string, Job] => [place, job]),
  )
  const deletes = ({ uses = '', with: given = {} }: Job | Step) =>
    /actions\/teardown|cluster-down/.test(uses)
      ? !given['keep-existing']
      : given['teardown'] === 'always' || given['then'] === 'delete'
  const deleting = [...jobs, ...inExamples].filter(([, job]) => [job, ...(job.steps ?? [])].some(deletes))
  expect(new Set(deleting.map(([place]) => place.replace(/:\d+$/, '')))).toEqual(
    new Set([
      // The user has asked for the deletion.
      ...['datacenter', 'edge', 'ephemeral'].map((name) => `${CALLERS}/create-${name}-cluster.yml delete`),
      'actions/save/README.md',
      // The cloud ends with the job.
      ...[`${REUSABLE}/cluster-local.yml local`, `${REUSABLE}/real-cluster.yml rke2`],
      // The name has the ID of the run or of the repository.
      ...[`${CALLERS}/nightly-restore.yml teardown`, `${CALLERS}/pr-status-check.yml aws`],
      ...[`${CALLERS}/saved-cluster.yml save`, `${CALLERS}/saved-cluster.yml test`],
    ]),
  )
})

describe('a workflow that makes a cluster', () => {
  const makers = reusable.filter((file) => textOf(file).includes('uses: $/actions/provision-nodes'))
  const teardowns = (file: string) =>
    Object.values(workflowOf(file).jobs).flatMap((job) =>
      job.steps
        .filter((one) => one.uses === '$/actions/teardown')
        .map((one) => ({ condition: one.if ?? job.if, given: Object.values(one.with).join() })),
    )

  test('there are three', () => {
    expect(makers).toEqual(['local', 'own-machines', 'up'].map((name) => `${REUSABLE}/cluster-${name}.yml`))
  })

  test.each(makers)('%s cleans up itself, whatever happened, without outputs of earlier steps', (file) => {
    expect(teardowns(file)).toEqual([
      {
        condition: expect.stringMatching(/^always\(\) && /),
        given: expect.not.stringMatching(/steps\.|needs\./),
      },
    ])
  })

  test.each(makers)('%s validates all that it passes to verify-ha, right after the checkout', (file) => {
    const all = Object.values(workflowOf(file).jobs)[0].steps
    const passed = Object.keys(all.find(({ id }) => id === 'verify-ha').with)
    expect(all[1].uses).toBe('$/actions/check-inputs')
    expect(['cluster-name', 'aws-region', 'html-path', ...Object.keys(all[1].with)]).toEqual(
      expect.arrayContaining(passed),
    )
  })

  // GitHub gives a cancelled job five minutes in total, for all of its steps.
  test('on AWS the cleanup is a separate job that only needs the job with the cluster', () => {
    const [up, down] = ['up', 'teardown'].map((id) => workflowOf(`${REUSABLE}/cluster-up.yml`).jobs[id])
    const uses = (one: Job | undefined) => one?.steps.flatMap(({ uses: path }) => ownPath(path ?? '') ?? [])
    expect([uses(up), uses(down)]).toEqual([
      ['check-inputs', ...SIX, 'kubeconfig', 'run-command', 'diagnose'].map((name) => `actions/${name}`),
      ['actions/teardown'],
    ])
    const upload = { uses: expect.stringMatching(/^actions\/upload-artifact@/) }
    expect(up?.steps.filter(({ if: when = '' }) => /always|cancelled/.test(when))).toMatchObject([
      upload,
      upload,
    ])
    expect(down).toMatchObject({ needs: 'up', if: expect.stringMatching(/^always\(\)/) })
  })

  // A waiting run must not be replaced by a newer one, as it may be a cleanup.
  test.each(['up', 'own-machines', 'verify', 'down'])(
    'cluster-%s runs alone on its cluster until the end of its cleanup',
    (name) => {
      expect(workflowOf(`${REUSABLE}/cluster-${name}.yml`).concurrency).toEqual({
        group: expect.stringMatching(/^rke2-action-\$\{\{ inputs\.cluster-name \}\}$/),
        'cancel-in-progress': false,
        queue: 'max',
      })
    },
  )

  test('no caller is in the concurrency group that it waits for', () => {
    const groups = callers.map((file) => workflowOf(file).concurrency?.group ?? '')
    expect(groups.filter((group) => /^rke2-action-\$/.test(group))).toEqual([])
  })
})

describe('every step', () => {
  const references = [...steps, ...jobs].flatMap(([name, { uses }]) => (uses ? [[name, uses] as const] : []))

  // Only real-cluster.yml has an action of its tests, from its own checkout.
  const fetched = references.filter(
    ([name, uses]) => !(name.endsWith('/real-cluster.yml') && uses.startsWith('./test/real-cluster/')),
  )

  test.each(fetched)('%s: %s is ours or pinned', (name, uses) => {
    const ours = name.startsWith(CALLERS)
      ? new RegExp(`^${OURS}(/.+)?@${OURS_REF}$`)
      : /^\$\/(actions\/[a-z0-9-]+|\.github\/workflows\/[a-z0-9-]+\.yml)$/
    expect(uses).toMatch(ownPath(uses) ? ours : /@[0-9a-f]{40}$/)
  })

  test.each(steps.filter(([, { uses }]) => uses?.startsWith('actions/upload-artifact')))(
    '%s survives a failed upload',
    (_, one) => {
      expect(one['continue-on-error']).toBe(true)
    },
  )

  test('pinned actions have a comment with the version, which is the same everywhere', () => {
    const pins = [...workflows, ...composites].flatMap((file) => [
      ...textOf(file).matchAll(/uses: (\S+)@([0-9a-f]{40}.*)/g),
    ])
    const versions = new Map<string | undefined, Set<string | undefined>>()
    for (const [, name, pin] of pins) versions.set(name, (versions.get(name) ?? new Set()).add(pin))
    expect([...versions.values()].filter((found) => found.size !== 1)).toEqual([])
    expect(pins.map(([, , pin]) => pin)).toEqual(
      pins.map(() => expect.stringMatching(/^\S+ # v\d+\.\d+\.\d+$/)),
    )
  })

  test.each(steps.filter(([, { run }]) => run))('%s has no expression in a script: $run', (_, { run }) => {
    expect(run).not.toContain('${{')
  })

  // The runner evaluates env before if. After a failed step, a skipped one would report a template error that hides the cause.
  test('fromJSON in env has a fallback for an empty output, in the documentation too', () => {
    const inExamples = examples().flatMap(({ text }) => Object.values<Job>(parse(text).jobs ?? {}))
    const all = [...steps.map(([, one]) => one), ...inExamples.flatMap((job) => job.steps ?? [])]
    const calls = all.flatMap(({ env = {} }) => JSON.stringify(env).match(/fromJSON\([^)]*\)/gi) ?? [])
    expect(calls.length).toBeGreaterThan(3)
    expect(calls.filter((call) => !/ \|\| '.+'\)$/.test(call))).toEqual([])
  })

  test.each(steps.filter(([, { uses }]) => uses?.startsWith('actions/checkout')))(
    '%s keeps no token in the checkout',
    (_, one) => {
      expect(one.with['persist-credentials']).toBe(false)
    },
  )
})

test('every workflow to copy has a test that runs it with the real actions', () => {
  const tests = ['real-aws', 'every-on-aws', 'every-on-runner'].map((name) =>
    textOf(`test/workflows/${name}.test.ts`),
  )
  const names = callers.map((file) => file.replace(/^.*\/|\.yml$/g, ''))
  expect(names.filter((name) => !tests.some((text) => text.includes(`'${name}'`)))).toEqual([])
})

// Without the variable, only the roles of setup are renewed.
test.each(
  jobs.filter(([, job]) => job['timeout-minutes'] > 60 && JSON.stringify(job).includes('role-to-assume')),
)('%s outlasts its credentials, so it lets any role renew them', (_, job) => {
  expect(job['env']).toMatchObject({ RKE2_ACTION_RENEW_CREDENTIALS: 'true' })
})
