import { context } from '@actions/github'
import { fromTag } from './run-identity.ts'

/** The URL of the run in a resource's tags, or the name of the run if it has no URL. */
export function runUrl(tags: { readonly run: string; readonly repository: string }): string {
  const [, id, attempt] = /^(\d+)-(\d+)$/.exec(tags.run) ?? []
  if (!id || !tags.repository.includes('/')) return fromTag(tags.run) || 'unknown'
  return `${context.serverUrl}/${tags.repository}/actions/runs/${id}/attempts/${attempt}`
}
