import * as z from 'zod'
import type { ActionDefinition } from '../../runtime/define-action.ts'
import type { CommitStatus } from './commit-status.ts'
import type { GetOctokit } from './octokit.ts'

/** GitHub's state for each of its own, for a cluster's verdict, and for a job's result. A job that did not end has proven nothing. */
const STATES = new Map<string, CommitStatus['state']>(
  Object.entries({
    pending: 'pending',
    success: 'success',
    failure: 'failure',
    error: 'error',
    pass: 'success',
    fail: 'failure',
    cancelled: 'error',
    skipped: 'error',
    timed_out: 'error',
  } as const),
)

const expression = (text: string) => `\${{ ${text} }}`

/** Only the runner evaluates a default, and it doesn't for an input that the workflow sets to nothing. */
const fromRunner = (text: string) =>
  z
    .string()
    .refine((value) => value !== expression(text), 'must not be empty')
    .prefault(expression(text))

export const reportStatusInputs = z.object({
  state: z
    .string()
    .prefault('')
    .describe(
      'The status: `pending`, `success`, `failure` or `error`. Also takes a verdict (`pass`, `fail`) or a job’s result. Anything else, such as `cancelled` or an empty value, becomes `error`.',
    ),
  context: z
    .string()
    .prefault('rke2-action/ha')
    .describe('Name of the status. Use the same name at the start and the end.'),
  description: z.string().prefault('').describe('One line, truncated to 140 characters.'),
  'target-url': z
    .string()
    .prefault('')
    .describe(
      'Where the status links to, such as the output `report-url` of the reusable workflows. Default: the run.',
    ),
  sha: fromRunner('github.event.pull_request.head.sha || github.sha').describe(
    'The commit that gets the status. Default: the head of the pull request, or else the run’s commit.',
  ),
  token: fromRunner('github.token').describe(
    'A token that may write commit statuses. The job’s token needs the permission `statuses: write`.',
  ),
})

/** The entry point passes GitHub's client in, from a bundle that no other action has to load. */
export const reportStatus = (
  getOctokit: GetOctokit,
): ActionDefinition<typeof reportStatusInputs, 'reported'> => ({
  id: 'report-status',
  name: 'Report a commit status',
  description:
    'Sets a commit status, pending at the start of a run and final at its end. With a read-only token, it writes a notice instead.',
  icon: 'check-circle',
  inputs: reportStatusInputs,
  outputs: { reported: 'true if the status was set, false if the token is read-only.' },
  async run({ token, 'target-url': targetUrl, ...given }, { log, output, signal }) {
    // Refusing it would leave the status pending for ever. An output is empty if its step failed early.
    const known = STATES.get(given.state)
    const fault = given.state ? `unknown state "${given.state}"` : 'the run ended without a result'
    if (!known) log.warning(`state: ${fault}, so ${given.context} is reported as error`)
    const status = {
      ...given,
      state: known ?? 'error',
      description: given.description || (known ? '' : fault),
    }
    const { createCommitStatus } = await import('./commit-status.ts')
    const isSet = await createCommitStatus(
      getOctokit(token),
      { ...status, targetUrl },
      { log: log.info, signal },
    )
    const result = `${status.context} is ${status.state}`
    if (isSet) log.info(`${result} on ${status.sha}`)
    else
      log.notice(
        `${result}, but the status was not set, because the token is read-only. That is always so in the run of a fork, and in one of Dependabot without permissions: require the check of the job instead.`,
      )
    output('reported', String(isSet))
  },
})
