import * as z from 'zod'
import { choice, duration, flag, list } from '../values/values.ts'
import { PHASES, type Setting } from './setting.ts'

/** How long the cluster and its runs last. */
export const lifetimeSettings = {
  teardown: {
    schema: choice('never', 'on-failure', 'always').prefault('never'),
    description:
      'When to delete the cluster at the end of the job: never, always or on-failure. on-failure applies if this job fails, times out or is cancelled (continue-on-error steps don’t count), and keeps a cluster that worked before. See also hold-on-failure. Default: always without cluster-name, otherwise never.',
    onChange: 'not-kept',
    actions: [],
    shortHelp: 8,
    inCopy: 'free',
  },
  ttl: {
    schema: duration.prefault('4h'),
    description:
      'Lifetime of the cluster, counted from the last run that sets it. At expiry the machines shut down, and sweep deletes the cluster.',
    onChange: 'applied',
    actions: ['invite-machines', 'provision-nodes'],
    shortHelp: 7,
    inCopy: 'free',
    stored: { mayBeUnknown: true },
  },
  protect: {
    schema: flag.optional(),
    description:
      'Keep the cluster and its disks from expiring or being deleted, also by a shutdown or in the EC2 console, until a run sets false. Requires cluster-name. Default: unchanged, or false for a new cluster.',
    onChange: 'not-kept',
    actions: ['provision-nodes', 'teardown'],
    inCopy: 'free',
  },
  'hold-on-failure': {
    schema: duration.optional(),
    description:
      'If the step fails, keep the cluster at least this long for debugging, and print how to open a shell. With teardown, later steps count too. A cancelled job keeps nothing.',
    onChange: 'not-kept',
    actions: [...PHASES],
    inCopy: 'free',
    steps: ['verify-ha'],
  },
  'logs-of': {
    schema: list((name) =>
      name === '*' || /^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/.test(name)
        ? undefined
        : `${name} is not a valid namespace name`,
    )
      .refine((names) => names.length <= 20, 'must have at most 20 namespaces')
      .prefault(''),
    description:
      'Namespaces whose pod logs, current and previous, are printed after a failure, or saved by logs and diagnose. "*", in quotes, means all. Only obvious secrets are masked, and anyone who can see the run can read them.',
    onChange: 'not-kept',
    actions: ['provision-nodes', 'node-logs'],
    valueName: 'NAMESPACES',
    inCopy: 'free',
  },
  'on-busy': {
    schema: choice('fail', 'wait').prefault('fail'),
    description: 'If another run is using the cluster: fail, or wait up to timeout.',
    onChange: 'not-kept',
    actions: ['on-cluster', 'bake-image'],
    inCopy: 'free',
  },
  timeout: {
    schema: duration.prefault('20m'),
    description: 'Timeout for each wait. A phase may have several.',
    onChange: 'not-kept',
    actions: ['on-cluster', 'bake-image', 'sweep'],
    inCopy: 'free',
  },
} as const satisfies Record<string, Setting>

/** The job status. A post step can only get it this way: GitHub evaluates the default of an input again before it. */
export const jobStatusInput = {
  'job-status': z
    .string()
    // biome-ignore lint/suspicious/noTemplateCurlyInString: an expression of GitHub's
    .prefault('${{ job.status }}')
    .describe('Don’t set this. GitHub fills it in for teardown: on-failure.'),
}
