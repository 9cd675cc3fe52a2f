import { context as run } from '@actions/github'
import * as z from 'zod'
import { messageOf, UserError } from '../../runtime/errors.ts'
import { httpRequest } from '../../runtime/http-request.ts'
import { assertAvailable, type RetryOptions, retryRequest } from '../../runtime/retry-request.ts'
import type { GetOctokit } from './octokit.ts'

export interface CommitStatus {
  readonly sha: string
  readonly state: 'pending' | 'success' | 'failure' | 'error'
  readonly context: string
  readonly description: string
  /** Empty for the run. */
  readonly targetUrl: string
}

const TIMEOUT_MS = 30_000

/**
 * Sets a commit status. Sending one twice does no harm, so it is retried.
 * @returns false if the token is read-only, in a run where that is expected
 * @throws UserError if GitHub refuses the status for another reason, or doesn't respond
 */
export async function createCommitStatus(
  octokit: ReturnType<GetOctokit>,
  { sha, state, context, description, targetUrl }: CommitStatus,
  options: RetryOptions & { readonly signal: AbortSignal },
): Promise<boolean> {
  const { owner, repo } = run.repo
  const url = `${run.apiUrl}/repos/${owner}/${repo}/statuses/${sha}`
  const send = () =>
    octokit.rest.repos.createCommitStatus({
      ...{ owner, repo, sha, state, context },
      description: fitDescription(description),
      target_url: targetUrl || `${run.serverUrl}/${owner}/${repo}/actions/runs/${run.runId}`,
      headers: { 'x-github-api-version': '2022-11-28' },
      request: { signal: options.signal, fetch: fetchForOctokit },
    })
  const attempt = () =>
    send().then(
      // Octokit takes any 2xx for success, also a proxy's own page.
      ({ status }) => status === 201 || Promise.reject(new Error(`the server returned ${status}`)),
      (error: unknown) => handleRefusal(error, url),
    )
  try {
    return await retryRequest(url, attempt, options)
  } catch (cause) {
    if (cause instanceof UserError) throw cause
    throw new UserError(`no answer from ${url}, so ${context} is not ${state}: ${messageOf(cause)}`, {
      code: 'github-unavailable',
      hint: 'Check that this runner reaches GitHub’s API, and run the job again.',
      cause,
    })
  }
}

/** Octokit's own `fetch` needs undici, which the bundle leaves out. This one has the proxy and the certificates of our other requests. */
async function fetchForOctokit(
  url: string,
  request: { method: string; headers: Record<string, string>; body: string; signal: AbortSignal },
): Promise<Response> {
  const { status, retryAfter, text } = await httpRequest(url, { ...request, timeoutMs: TIMEOUT_MS })
  return new Response(text || null, { status, headers: { 'retry-after': retryAfter } })
}

const MAX_DESCRIPTION = 140

/** One line that GitHub accepts. It refuses more than 140 characters, and "4-byte Unicode" such as emoji, with status 422. */
function fitDescription(text: string): string {
  const line = text.replace(/\p{Cc}/gu, ' ').replace(/[\u{10000}-\u{10ffff}]/gu, '?')
  return line.length > MAX_DESCRIPTION ? `${line.slice(0, MAX_DESCRIPTION - 1)}…` : line
}

const refusal = z.object({
  response: z.object({ status: z.number(), headers: z.object({ 'retry-after': z.string().optional() }) }),
})

/** @returns false for a token that is expected to be read-only. @throws UserError, or an error that is retried */
function handleRefusal(error: unknown, url: string): false {
  const response = refusal.safeParse(error).data?.response
  if (!response) throw error
  const { status } = response
  const retryAfter = response.headers['retry-after']
  // A secondary rate limit may be a 403 with Retry-After.
  assertAvailable(status === 403 && retryAfter ? 429 : status, retryAfter)
  // A token that may not even see statuses gets 404. A 403 may also come from a list of allowed addresses.
  const isDenied = status === 403 || status === 404
  const message = messageOf(error).slice(0, 500)
  if (isDenied && mayBeReadOnly() && /Resource not accessible|Not Found/.test(message)) return false
  throw new UserError(`GitHub refused the status with HTTP ${status} at ${url}: ${message}`, {
    code: 'status-refused',
    hint: isDenied
      ? 'Give the job the permission statuses: write.'
      : 'Check the inputs token, sha and target-url.',
  })
}

const pullRequest = z.object({ head: z.object({ repo: z.object({ full_name: z.string() }) }) })

/** A fork's token always is, also if the fork was deleted since. Dependabot's is unless `permissions` grant more. */
function mayBeReadOnly(): boolean {
  const { actor, payload, repo } = run
  const source = pullRequest.safeParse(payload.pull_request).data?.head.repo.full_name
  const isOwn = source?.toLowerCase() === `${repo.owner}/${repo.repo}`.toLowerCase()
  return (payload.pull_request !== undefined && !isOwn) || actor === 'dependabot[bot]'
}
