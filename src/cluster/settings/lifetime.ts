import * as z from 'zod'
import { choice, duration, flag, list } from '../values/values.ts'
import { ON_CLUSTER, PHASES, type Setting } from './setting.ts'

/** How long the cluster and its runs last. */
export const lifetimeSettings = {
  teardown: {
    schema: choice('never', 'on-failure', 'always').prefault('never'),
    description:
      'Whether to delete the cluster at the end of this job: never, always, or on-failure, if a step of the job failed or timed out, or the job was cancelled. on-failure keeps a cluster that worked before. Steps with continue-on-error and other jobs don’t count. With hold-on-failure a failed cluster is kept instead. Default: never, but always for a cluster without cluster-name.',
    onChange: 'not-kept',
    actions: [],
  },
  ttl: {
    schema: duration.prefault('4h'),
    description:
      'Lifetime of the cluster, counted from each run that sets it. After it the machines stop by themselves, and sweep deletes the cluster.',
    onChange: 'applied',
    actions: ['invite-machines', 'provision-nodes'],
  },
  protect: {
    schema: flag.optional(),
    description:
      'With true, the cluster never expires, and nothing deletes it or its disks until a run sets false. Default: as the cluster has it, and false for a new one.',
    onChange: 'not-kept',
    actions: ['provision-nodes', 'teardown'],
  },
  'hold-on-failure': {
    schema: duration.optional(),
    description:
      'If the step fails, keep the cluster for at least this long for debugging, and print how to open a shell on each machine. With teardown this also applies if a later step of the job fails; sweep deletes the cluster afterwards. A cancelled job keeps nothing. Default: the expiry of the cluster does not change.',
    onChange: 'not-kept',
    actions: [...PHASES],
  },
  'logs-of': {
    schema: list((name) =>
      /^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/.test(name)
        ? undefined
        : `${name} is not the name of a namespace`,
    )
      .refine((names) => names.length <= 20, 'must have at most 20 namespaces')
      .prefault(''),
    description:
      'Namespaces whose pods’ current and previous logs are collected, separated by commas: printed at the end of a failed job, or saved by logs and diagnose. Everyone who can read the run can read these logs, and secrets of your application are not recognized.',
    onChange: 'not-kept',
    actions: ['provision-nodes', 'node-logs'],
  },
  'on-busy': {
    schema: choice('fail', 'wait').prefault('fail'),
    description:
      'What to do if another run is using the cluster: fail immediately and name that run, or wait for it, at most for timeout.',
    onChange: 'not-kept',
    actions: [...ON_CLUSTER, 'bake-image'],
  },
  timeout: {
    schema: duration.prefault('20m'),
    description: 'Timeout for each single wait. A phase may have several.',
    onChange: 'not-kept',
    actions: [...ON_CLUSTER, 'bake-image', 'sweep'],
  },
} as const satisfies Record<string, Setting>

/** The job status. A post step can only get it this way: GitHub evaluates the default of an input again before it. */
export const jobStatusInput = {
  'job-status': z
    .string()
    // biome-ignore lint/suspicious/noTemplateCurlyInString: an expression of GitHub's
    .prefault('${{ job.status }}')
    .describe('Don’t set this. GitHub fills in the job status, for teardown: on-failure.'),
}
