#!/usr/bin/env node
import { pathToFileURL } from 'node:url'

// Keeps one issue with what the weekly workflow found. It runs without any package.

const TITLE = 'New releases of RKE2 need changes'
const MARK = '<!-- rke2-action: upstream -->'
const LINK = /\n\n\[Run\]\(.*\)\n$/
const STABLE_HAS_MOVED =
  '- RKE2 `stable` has moved past the default minor, or could not be looked up. The job `stable` says which.\n'

/** The longest body that GitHub accepts has 65,536 characters. */
const LONGEST = 60_000

/**
 * The body of the issue, or undefined if there is nothing to do.
 * @param needs results and outputs of the jobs, as in GitHub's context `needs`: `compare`, `stable`, and one for each release that runs as a cluster
 */
export function bodyOf({ compare, stable, ...clusters }, run) {
  const failed = Object.entries(clusters).filter(([, { result }]) => result !== 'success')
  const lines = [
    ...(stable.result === 'success' ? [] : [STABLE_HAS_MOVED]),
    ...failed.map(([release]) => `- RKE2 \`${release}\`: no real cluster passed its checks.\n`),
  ]
  if (compare.outputs.differs !== 'true' && !lines.length) return undefined
  const text = [MARK, ...lines, compare.outputs.report.trim()].join('\n')
  const cut =
    text.length > LONGEST ? `${text.slice(0, LONGEST)}\n\nThe rest is in the summary of the run.` : text
  return `${cut}\n\n[Run](${run})\n`
}

/** The request that makes the issue say `body`, or undefined. A new run alone changes nothing. */
export function requestFor(issues, body) {
  const open = issues.find((issue) => !issue.pull_request && issue.body?.startsWith(MARK))
  if (!open) return body && { method: 'POST', path: '', send: { title: TITLE, body } }
  const path = `/${open.number}`
  if (!body) return { method: 'PATCH', path, send: { state: 'closed', state_reason: 'completed' } }
  const same = body.replace(LINK, '') === open.body.replaceAll('\r\n', '\n').replace(LINK, '')
  return same ? undefined : { method: 'PATCH', path, send: { body } }
}

async function main({ NEEDS, RUN, TOKEN, GITHUB_API_URL, GITHUB_REPOSITORY }) {
  const ask = async (method, path, send) => {
    const response = await fetch(`${GITHUB_API_URL}/repos/${GITHUB_REPOSITORY}/issues${path}`, {
      method,
      headers: {
        accept: 'application/vnd.github+json',
        authorization: `Bearer ${TOKEN}`,
        'x-github-api-version': '2022-11-28',
      },
      ...(send && { body: JSON.stringify(send) }),
      signal: AbortSignal.timeout(30_000),
    })
    if (!response.ok)
      throw new Error(`GitHub answers ${response.status} to ${method}: ${await response.text()}`)
    return response.json()
  }
  const author = encodeURIComponent('github-actions[bot]')
  const issues = await ask('GET', `?state=open&per_page=100&creator=${author}`)
  const request = requestFor(issues, bodyOf(JSON.parse(NEEDS), RUN))
  if (!request) return console.log('The issue is as it should be.')
  const { html_url: url, state } = await ask(request.method, request.path, request.send)
  console.log(`${url} is ${state}.`)
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href) await main(process.env)
