import * as z from 'zod'
import { BACKSTOP_SECONDS } from '../../decisions/state/expiry.ts'
import { choice, duration, flag, list } from '../../decisions/values/values.ts'
import { PHASES, type Setting } from './setting.ts'

/** How long the cluster and its runs last. */
export const lifetimeSettings = {
  teardown: {
    schema: choice('never', 'on-failure', 'always').prefault('never'),
    description:
      'When to delete the cluster at the end of the job: `always`, `never` or `on-failure`. Timeouts and cancellations count as failures, but continue-on-error steps don’t. `on-failure` never deletes a cluster that worked before this run. Default: `always` without `cluster-name`, otherwise `never`.',
    onChange: 'not-kept',
    inCopy: 'free',
    actions: [],
  },
  ttl: {
    schema: duration.optional(),
    description:
      'Lifetime of the cluster from now, which a new named cluster on EC2 needs unless you set `protect`. When it ends, EC2 machines shut down, and a sweep deletes the cluster and its data, also from your own machines. A cluster gets 4h if it has no name, a name that starts with `pr-`, `teardown: always` or `isolate`. Your own machines never expire without `ttl`, or with `none`. A running cluster keeps a later expiry, unless you set `confirm`.',
    onChange: 'applied',
    unset: 'none',
    inRestore: (restore, ttl) =>
      // A short one would delete the restored cluster unasked.
      restore.isReplacement &&
      !restore.wasProtected &&
      !('ttl' in restore.lost) &&
      Number(ttl) > BACKSTOP_SECONDS,
    inCopy: 'own',
    actions: ['invite-machines', 'provision-nodes'],
    stored: { mayBeUnknown: true },
  },
  protect: {
    schema: flag.optional(),
    description:
      'Protect the cluster and its disks from expiry and deletion, until a run sets `false`, which on EC2 needs a `ttl`. Requires `cluster-name`. A pull request’s cluster still has an age limit. Default: unchanged. A restore that replaces a protected cluster is protected too.',
    onChange: 'not-kept',
    ifOmitted: (isProtected) => isProtected === true && 'an omission doesn’t remove the protection',
    inCopy: 'free',
    actions: ['provision-nodes', 'teardown'],
  },
  'hold-on-failure': {
    schema: duration.optional(),
    description:
      'If the step fails, keep the cluster at least this long for debugging. With `teardown`, this also applies if a later step fails. It doesn’t apply to a cancelled job.',
    onChange: 'not-kept',
    inCopy: 'free',
    actions: [...PHASES],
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
      'Namespaces whose pod logs are printed after a failure, or saved by logs and diagnose. "*", in quotes, means all. Anyone who can see the run can read the logs, and only obvious secrets are masked.',
    onChange: 'not-kept',
    inCopy: 'free',
    actions: ['provision-nodes', 'node-logs'],
    valueName: 'NAMESPACES',
  },
  'on-busy': {
    schema: choice('fail', 'wait').prefault('fail'),
    description: 'Whether to `fail` or `wait` (up to `timeout`) if another run is using the cluster.',
    onChange: 'not-kept',
    inCopy: 'free',
    actions: ['on-cluster', 'bake-image'],
  },
  timeout: {
    schema: duration.prefault('20m'),
    description: 'Time limit for each wait, such as for nodes to join. It doesn’t limit the whole run.',
    onChange: 'not-kept',
    inCopy: 'free',
    actions: ['on-cluster', 'bake-image', 'sweep'],
  },
} as const satisfies Record<string, Setting>

/** The job status. A post step can only get it this way: GitHub evaluates the default of an input again before it. */
export const jobStatusInput = {
  'job-status': z
    .string()
    // biome-ignore lint/suspicious/noTemplateCurlyInString: an expression of GitHub's
    .prefault('${{ job.status }}')
    .describe('Don’t set this. GitHub fills it in for `teardown: on-failure`.'),
}
