import { DEFAULT_MINOR } from '../decisions/rke2/default-minor.ts'
import { isPrivateHost } from '../decisions/values/private-host.ts'
import {
  artifactsUrl,
  excludes,
  parseVersion,
  plainHttpWarning,
  RELEASES,
  versionInRedirect,
} from '../decisions/values/version.ts'
import { systemClock } from '../runtime/clock.ts'
import { compact } from '../runtime/compact.ts'
import { hintOf, messageOf, UserError } from '../runtime/errors.ts'
import { fetchWithRetry, type HttpAnswer, httpRequest } from '../runtime/http-request.ts'
import type { Log } from '../runtime/log.ts'
import { describeCause, PAUSES_SECONDS, type RetryOptions } from '../runtime/retry-request.ts'
import { originOf, shownUrl } from '../runtime/shown-url.ts'
import type { ClusterSpec } from '../settings/table/spec.ts'

const TIMEOUT_MS = 15_000
// Some mirrors are reachable from the nodes only. Don't wait long for them.
const MIRROR_TIMEOUT_MS = 5_000

type VersionOptions = Pick<ClusterSpec, 'rke2Version' | 'channelUrl' | 'artifactUrl'>

/**
 * The exact version of `rke2-version`, or of the default: a channel is resolved to its current release.
 * @throws UserError when the channel or the version does not exist, or the lookup fails
 */
export async function resolveVersion(
  options: VersionOptions,
  log: Log,
  signal?: AbortSignal,
): Promise<string> {
  const retry = { log: log.info, signal }
  const requested = options.rke2Version ?? DEFAULT_MINOR
  const parsed = parseVersion(requested)
  const version =
    'exact' in parsed
      ? parsed.exact
      : await askChannel(`${options.channelUrl}/${parsed.channel}`, parsed.channel, retry)
  // The local cloud answers for the default with whichever release it has, which won't do for a minor that the user has named.
  if (options.rke2Version && excludes(requested, version))
    throw missingChannel(requested, `${originOf(options.channelUrl)} has only ${version}`)
  if (options.artifactUrl !== RELEASES) await checkMirror(options.artifactUrl, { requested, version }, log)
  else if ('exact' in parsed) await assertReleased(version, retry)
  return version
}

const WITHOUT_CHANNEL =
  'Set an exact version from https://github.com/rancher/rke2/releases, which needs no channel server. Or try again later, or set a channel-url that this machine can reach.'

const ALWAYS_THERE = ['stable', 'latest']

/** A channel server has several addresses, and one of them may have a bad certificate or no channels (rancher/rke2#11211, k3s-io/k3s#14396). */
async function askChannel(url: string, channel: string, retry: RetryOptions): Promise<string> {
  for (const seconds of PAUSES_SECONDS.slice(0, 2)) {
    try {
      return await followChannel(url, channel, retry)
    } catch (error) {
      // `lookUp` has already retried the other temporary faults.
      if (!(error instanceof UserError)) throw error
      const mayBeBadAddress = error.code === 'channel-invalid' || error.cause instanceof UserError
      if (!mayBeBadAddress) throw error
      retry.log?.(`${error.message}; retrying in ${seconds} s`)
      await systemClock.sleep(seconds * 1000, retry.signal)
    }
  }
  return followChannel(url, channel, retry)
}

async function followChannel(url: string, channel: string, retry: RetryOptions): Promise<string> {
  const { status, location } = await lookUp(url, 'GET', WITHOUT_CHANNEL, retry)
  if (status === 404 && !ALWAYS_THERE.includes(channel))
    throw missingChannel(channel, `${shownUrl(url)} returned 404`)
  const version = versionInRedirect(location)
  if (version) return version
  throw new UserError(
    `rke2-version: ${shownUrl(url)} returned ${status}, without a redirect to a release of RKE2`,
    {
      code: 'channel-invalid',
      hint: WITHOUT_CHANNEL,
    },
  )
}

const missingChannel = (channel: string, evidence: string) =>
  new UserError(`rke2-version: there is no channel ${channel} (${evidence})`, {
    code: 'channel-missing',
    hint: 'Choose stable, latest, a released minor version (such as v1.35), or an exact version.',
  })

async function assertReleased(version: string, retry: RetryOptions): Promise<void> {
  const url = `${RELEASES}/${encodeURIComponent(version)}/sha256sum-amd64.txt`
  const { status } = await lookUp(
    url,
    'HEAD',
    'Try again later, or set artifact-url to your own mirror.',
    retry,
  )
  if (status === 404)
    throw new UserError(`rke2-version: RKE2 ${version} was never released (404)`, {
      code: 'version-missing',
      hint: 'Choose a version from https://github.com/rancher/rke2/releases, or stable.',
    })
}

/** Checks that the user's mirror has a version. Only 404 fails the run, so there is no retry: if the mirror stays down, the nodes find out. */
async function checkMirror(
  artifactUrl: string,
  { requested, version }: { requested: string; version: string },
  log: Log,
): Promise<void> {
  const warning = plainHttpWarning(artifactUrl)
  if (warning) log.warning(warning)
  const fetchChecksums = (architecture: string) => {
    const url = `${artifactsUrl(artifactUrl, version)}/sha256sum-${architecture}.txt`
    return httpRequest(url, { method: 'HEAD', timeoutMs: MIRROR_TIMEOUT_MS })
  }
  // A mirror may hold one architecture only.
  const answers = await Promise.allSettled([fetchChecksums('amd64'), fetchChecksums('arm64')])
  const absent = answers.filter((answer) => answer.status === 'fulfilled' && answer.value.status === 404)
  if (absent.length === answers.length) throw notInMirror(requested, version, artifactUrl)
  const [unreached] = answers.flatMap((answer) => (answer.status === 'rejected' ? [answer.reason] : []))
  if (unreached && isMistake(unreached, new URL(artifactUrl).hostname))
    log.warning(
      `artifact-url: ${originOf(artifactUrl)} can’t be reached from here (${describeCause(unreached)}). If the nodes can’t reach it either, they can’t download RKE2`,
    )
}

/** Whether an unreachable mirror looks misconfigured. One meant only for the nodes has a private name or address, or a firewall drops the request. */
const isMistake = (error: unknown, host: string): boolean =>
  !isPrivateHost(host) &&
  (error instanceof UserError || ['ENOTFOUND', 'ECONNREFUSED'].includes((error as { code: string }).code))

function notInMirror(requested: string, version: string, artifactUrl: string): UserError {
  const meant = requested === version ? '' : ` (the current ${requested})`
  return new UserError(
    `rke2-version: RKE2 ${version}${meant} is not in the mirror at ${originOf(artifactUrl)} (404)`,
    {
      code: 'version-not-in-mirror',
      hint: `Choose an exact version that the mirror has, or copy this release to the folder ${version} of artifact-url. Nothing was changed.`,
    },
  )
}

/** @throws UserError with `hint` if the server stays unavailable, or returns another error than 404 */
async function lookUp(url: string, method: string, hint: string, retry: RetryOptions): Promise<HttpAnswer> {
  const failure = (why: string, cause?: unknown) =>
    new UserError(`rke2-version: cannot look up the version at ${shownUrl(url)}: ${why}`, {
      code: 'version-lookup-failed',
      hint: compact([hint, hintOf(cause)]).join(' '),
      cause,
    })
  const answer = await fetchWithRetry(url, { method, timeoutMs: TIMEOUT_MS, ...retry }).catch((cause) => {
    retry.signal?.throwIfAborted()
    throw failure(messageOf(cause), cause)
  })
  if (answer.status >= 400 && answer.status !== 404) throw failure(`the server returned ${answer.status}`)
  return answer
}
