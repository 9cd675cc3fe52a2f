import { createServer, type IncomingMessage, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import { text } from 'node:stream/consumers'
import * as z from 'zod'
import { type Answer, fault } from './answer.ts'
import { operation } from './description.ts'
import { answerIssues, type Issue } from './issues.ts'

/** A commit status from a request. */
interface Status {
  repository: string
  sha: string
  state: string
  context: string
  description: string
  target_url: string
}

export interface GithubApi {
  url: string
  /** Everything that was accepted, in order. */
  statuses: Status[]
  /** All issues, in the order of their numbers. */
  issues: Issue[]
  /** Each accepted request that changed an issue: `POST issues`. */
  changes: string[]
  close(): Promise<void>
}

interface Options {
  /** The permissions of each token. Unknown ones get status 401. */
  tokens: Readonly<Record<string, 'write' | 'read'>>
  /** The first calls fail with status 502, as during an outage of GitHub. */
  badGateways?: number
}

const ROUTE = /^\/repos\/(?<repository>[^/]+\/[^/]+)\/statuses\/(?<sha>[^/?]+)$/
const create = operation('post', '/repos/{owner}/{repo}/statuses/{sha}', 201)
const accepted = z.object({
  state: z.string(),
  context: z.string().default('default'),
  description: z.string().default(''),
  target_url: z.string().default(''),
})

/** The calls of GitHub's REST API that this repository uses, on loopback. Requests and responses are validated against GitHub's description. */
export async function startGithubApi(options: Options): Promise<GithubApi> {
  const statuses: Status[] = []
  const issues: Issue[] = []
  const changes: string[] = []
  let badGateways = options.badGateways ?? 0
  const answer = async (request: IncomingMessage): Promise<Answer> => {
    const { method = '', url = '' } = request
    const route = ROUTE.exec(url)?.groups
    const asksForIssues = /^\/repos\/[^/]+\/[^/]+\/issues\b/.test(url)
    if (!asksForIssues && (method !== 'POST' || !route)) return fault(404, 'Not Found')
    if (badGateways-- > 0) return { status: 502, body: {} }
    const right = options.tokens[(request.headers.authorization ?? '').replace(/^(Bearer|token) /, '')]
    if (!right) return fault(401, 'Bad credentials')
    // GitHub's error for the token of a fork's run.
    if (right === 'read') return fault(403, 'Resource not accessible by integration')
    const body = await text(request)
    if (asksForIssues) return answerIssues({ method, url, body: parseJson(body) }, { issues, changes })
    return createStatus(
      body,
      { repository: route?.['repository'] ?? '', sha: route?.['sha'] ?? '' },
      statuses,
    )
  }
  const server = createServer((request, response) => {
    answer(request).then(
      (given) => send(response, given),
      (error: unknown) => send(response, { status: 500, body: { message: String(error) } }),
    )
  })
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  const { port } = server.address() as AddressInfo
  return {
    url: `http://127.0.0.1:${port}`,
    statuses,
    issues,
    changes,
    close: () => new Promise((resolve) => server.close(() => resolve())),
  }
}

function createStatus(body: string, commit: { repository: string; sha: string }, statuses: Status[]): Answer {
  const given = create.request.safeParse(parseJson(body))
  if (!given.success) return fault(422, `Validation Failed: ${z.prettifyError(given.error)}`)
  const status = { ...commit, ...accepted.parse(given.data) }
  // These limits are not in GitHub's description.
  if ([...status.description].length > 140)
    return fault(422, 'Validation Failed: description is too long (maximum is 140 characters)')
  if (/[\u{10000}-\u{10ffff}]/u.test(status.description))
    return fault(422, "Validation Failed: description doesn't accept 4-byte Unicode")
  statuses.push(status)
  return { status: 201, body: create.answer.parse(created(status, statuses.length)) }
}

function parseJson(body: string): unknown {
  try {
    return JSON.parse(body)
  } catch {
    return undefined
  }
}

const created = ({ repository, sha, ...status }: Status, id: number) => ({
  ...status,
  id,
  node_id: `status-${id}`,
  url: `https://api.github.com/repos/${repository}/statuses/${sha}`,
  avatar_url: null,
  creator: null,
  created_at: new Date().toISOString(),
  updated_at: new Date().toISOString(),
})

function send(response: ServerResponse, { status, body }: Answer): void {
  response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body))
}
