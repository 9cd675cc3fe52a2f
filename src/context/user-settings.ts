import { findSuspects, hideSecretValues, placesOf, withSuspects } from '../decisions/failures/suspects.ts'
import { isDocument, listUserSettings, type UserSetting } from '../decisions/failures/user-settings.ts'
import { jobFiles } from '../platform/github/job-files.ts'
import type { Env } from '../platform/github/job-store.ts'
import { briefOf, failuresOf, UserError } from '../runtime/errors.ts'
import { type Given, NOT_GIVEN } from '../runtime/inputs.ts'
import type { ClusterSpec } from '../settings/table/spec.ts'
import { openSettings } from './settings-source.ts'

type ByInput = Record<string, UserSetting[]>

const list = (config: unknown, env: Env = {}): ByInput =>
  Object.assign({}, ...openSettings(config, env['GITHUB_WORKSPACE']).map(listUserSettings))

/** For `cloud: local`, the reusable workflow passes on a copy of the user's file. */
export function originalConfig(config: string, env: Env): string {
  const { copy, original = config } = jobFiles.configCopy.tryRead(env) ?? {}
  return config === copy ? original : config
}

const listConfig = (config: unknown, env: Env): ByInput =>
  typeof config === 'string' && config ? list(originalConfig(config, env), env) : {}

/** The settings inside the documents. Expects `manifests` as texts by file name, and the others already parsed. */
function listDocuments(settings: Given): ByInput {
  const { manifests, ...others } = Object.fromEntries(
    Object.entries(settings).filter(([name, value]) => isDocument(name) && value && value !== NOT_GIVEN),
  )
  const text = Object.values(manifests ?? {}).join('\n---\n')
  return list({ ...others, ...(text && { manifests: text }) })
}

/** Remembers a step's settings with their lines, for a failure in this or a later step of the job. Never throws. */
export function noteUserSettings(cluster: string, given: Given, env: Env): void {
  const own = { ...listConfig(given['config'], env), ...listDocuments(given) }
  if (!Object.keys(own).length) return
  const file = jobFiles.settings(cluster)
  file.tryWrite(env, { byInput: { ...file.tryRead(env)?.byInput, ...own } })
}

/** What this job's steps were given, and else what the cluster has stored, which has no lines. */
export function readUserSettings(spec: ClusterSpec, env: Env = {}): UserSetting[] {
  const stored = listDocuments({
    'rke2-config': spec.rke2Config,
    'rke2-server-config': spec.rke2ServerConfig,
    'rke2-agent-config': spec.rke2AgentConfig,
    'cilium-values': spec.ciliumValues,
    manifests: spec.manifests,
  })
  return Object.values({ ...stored, ...jobFiles.settings(spec.clusterName).tryRead(env)?.byInput }).flat()
}

/** The error, with the user's settings that may have caused it first in its hint. One without `concerns` is unchanged. */
export function pointToSettings(error: unknown, settings: readonly UserSetting[]): unknown {
  if (error instanceof AggregateError && error.errors.length)
    return new AggregateError(failuresOf(error).map((one) => pointToSettings(one, settings)))
  if (!(error instanceof UserError && error.concerns)) return error
  const { code, concerns, hint, message, cause } = error
  const suspects = findSuspects(settings, { concerns, evidence: message, remedy: hint })
  const brief = suspects[0] ? `suspect ${suspects[0].key}: ${briefOf(error)}` : briefOf(error)
  return new UserError(hideSecretValues(message, settings), {
    ...{ code, cause, hint: withSuspects(hint, suspects), places: placesOf(suspects) },
    brief: hideSecretValues(brief, settings),
  })
}
