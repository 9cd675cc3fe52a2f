import { existsSync } from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import { resolveVersion } from '../../../../src/context/resolve-version.ts'
import {
  artifactsUrl,
  normalizeVersion,
  parseVersion,
  RELEASES,
  versionFault,
} from '../../../../src/decisions/values/version.ts'
import { UserError } from '../../../../src/runtime/errors.ts'
import { createLog } from '../../../../src/runtime/log.ts'
import { hostArchitecture } from './architecture.ts'
import { fetchRelease, type OnDownload, releaseCache } from './fetch-release.ts'
import { inspectRelease, type Release } from './inspect-release.ts'
import { type Artifacts, openArtifacts } from './open-artifacts.ts'
import { RELEASE_VERSION } from './release-files.ts'

/** Where to look up and fetch versions. Default: RKE2's own release servers. */
export interface Sources {
  channelUrl?: string | undefined
  artifactUrl?: string | undefined
  onDownload?: OnDownload | undefined
  /** The release, if the cache has an installation for the checksums in this directory. Its archives are not downloaded then. */
  findInstalled?: ((version: string, directory: string) => Promise<Release | undefined>) | undefined
}

/** RKE2's release channels. */
export const CHANNELS = 'https://update.rke2.io/v1-release/channels'

/**
 * Resolves the value of `--rke2`: a version or a channel (resolved and fetched as the actions do it), the URL of a release, or a directory
 * with one or more releases.
 * @throws UserError before anything is started
 */
export async function chooseRelease(
  requested: string,
  sources: Sources,
  log: (line: string) => void,
): Promise<Artifacts> {
  if (isLocation(requested)) {
    if (sources.channelUrl ?? sources.artifactUrl)
      throw new UserError(`--rke2 ${requested} already names a release, so there is nothing to look up`, {
        hint: 'Remove --channel-url and --artifact-url, or pass a version or a channel: --rke2 v1.35.',
      })
    return openLocation(requested, log)
  }
  return {
    directory: releaseCache(),
    releases: [await chooseVersion(requested, sources, log)],
  }
}

/** Resolves a version or a channel, and downloads it into the cache. @throws UserError */
export async function chooseVersion(
  typed: string,
  { channelUrl, artifactUrl, onDownload, findInstalled }: Sources,
  log: (line: string) => void,
): Promise<Release> {
  const requested = normalizeVersion(typed)
  const fault = versionFault(requested)
  if (fault)
    throw new UserError(`--rke2: ${fault}`, {
      hint: 'You can also pass a directory or the URL of a release.',
    })
  const installed = async (version: string) => findInstalled?.(version, join(releaseCache(), version))
  const cached =
    artifactUrl === undefined && ((await installed(requested)) ?? (await findCachedRelease(requested)))
  if (cached) return cached
  const mirror = (artifactUrl ?? RELEASES).replace(/\/+$/, '')
  const eventLog = createLog({ write: ({ message }) => log(message), mask: () => undefined }, () => 0)
  const channels = (channelUrl ?? CHANNELS).replace(/\/+$/, '')
  const version = await resolveVersion(
    { rke2Version: requested, channelUrl: channels, artifactUrl: mirror },
    eventLog,
  ).catch(renameFlag)
  if (version !== requested) log(`${requested} resolves to RKE2 ${version}`)
  const { directory } = await fetchRelease(artifactsUrl(mirror, version), hostArchitecture(), log, {
    onDownload,
    isNeeded: async () => !(await installed(version)),
  })
  return (
    (await installed(version)) ??
    inspectRelease(version, join(directory, version), hostArchitecture(), { isVerified: true })
  )
}

/** Whether the value is a directory or a URL rather than a version or a channel. */
export const isLocation = (requested: string) =>
  /^https?:\/\//.test(requested) || requested.includes('/') || existsSync(requested)

function openLocation(place: string, log: (line: string) => void): Promise<Artifacts> {
  const directory = resolve(place)
  const isRelease = !/^https?:\/\//.test(place) && RELEASE_VERSION.test(basename(directory))
  return isRelease && existsSync(directory)
    ? openFetched({ version: basename(directory), directory: dirname(directory) })
    : openArtifacts(place, log)
}

async function openFetched({
  version,
  directory,
}: {
  version: string
  directory: string
}): Promise<Artifacts> {
  return {
    directory,
    releases: [await inspectRelease(version, join(directory, version), hostArchitecture())],
  }
}

/** An exact version that is complete in the cache. It never changes, so this works without internet access. */
async function findCachedRelease(requested: string): Promise<Release | undefined> {
  if (!('exact' in parseVersion(requested)) || !existsSync(join(releaseCache(), requested))) return undefined
  return inspectRelease(requested, join(releaseCache(), requested), hostArchitecture()).catch(() => undefined)
}

function renameFlag(error: unknown): never {
  if (!(error instanceof UserError)) throw error
  throw new UserError(error.message.replace(/^rke2-version:/, '--rke2:'), {
    ...(error.hint && { hint: error.hint }),
    cause: error,
  })
}
