import { existsSync, readdirSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { type Architecture, hostArchitecture } from '../../../local-cloud/src/host/releases/architecture.ts'
import { CHANNELS } from '../../../local-cloud/src/host/releases/choose-release.ts'
import { fetchRelease } from '../../../local-cloud/src/host/releases/fetch-release.ts'
import { neededArchives, programArchive } from '../../../local-cloud/src/host/releases/release-files.ts'
import { ensureKubernetesClients } from '../../../local-cloud/src/host/tools/kubernetes-clients.ts'
import { unitFile } from '../../../local-cloud/src/simulated-rke2/artifacts/systemd-units.ts'
import { imageLists } from '../../../local-cloud/src/simulated-rke2/helm/images.ts'
import { resolveVersion } from '../../../src/context/resolve-version.ts'
import {
  artifactsUrl,
  normalizeVersion,
  RELEASES,
  versionFault,
} from '../../../src/decisions/values/version.ts'
import { UserError } from '../../../src/runtime/errors.ts'
import { createLog } from '../../../src/runtime/log.ts'

/** A release to compare with the code, see `npm run upstream`. */
export interface OpenedRelease {
  /** Contains its files. */
  directory: string
  arch: Architecture
  /** Path of Helm. */
  helm: string
  /** What the stand-in for RKE2 has instead. */
  standIn: { images: (version: string) => string[]; units: Record<string, string> }
}

/**
 * Finds the files of one release.
 * @param place a version or channel, the URL of a release, or a directory
 * @throws UserError when there is no such release
 */
export async function openRelease(place: string, log: (line: string) => void): Promise<OpenedRelease> {
  const arch = hostArchitecture()
  return {
    directory: await directoryOf(place, arch, log),
    arch,
    helm: ensureKubernetesClients(log).helm,
    standIn: {
      images: (version) => Object.values(imageLists(version)).flat(),
      units: { 'rke2-server.service': unitFile('server'), 'rke2-agent.service': unitFile('agent') },
    },
  }
}

async function directoryOf(place: string, arch: Architecture, log: (line: string) => void): Promise<string> {
  if (!/^https?:/.test(place) && (place.includes('/') || existsSync(place)))
    return oneRelease(resolve(place), arch)
  const url = /^https?:/.test(place) ? place : await urlOf(place, log)
  const only = (file: string) =>
    neededArchives(arch).includes(file) ||
    (file.startsWith('rke2-images-') && file.endsWith(`.linux-${arch}.txt`))
  const { version, directory } = await fetchRelease(url, arch, log, { only })
  return join(directory, version)
}

async function urlOf(typed: string, log: (line: string) => void): Promise<string> {
  const rke2Version = normalizeVersion(typed)
  const fault = versionFault(rke2Version)
  if (fault) throw new UserError(fault, { hint: 'You can also pass a directory or the URL of a release.' })
  const eventLog = createLog({ write: ({ message }) => log(message), mask: () => undefined }, () => 0)
  const where = { rke2Version, channelUrl: CHANNELS, artifactUrl: RELEASES }
  return artifactsUrl(RELEASES, await resolveVersion(where, eventLog))
}

/** The directory itself, or the only release in it. @throws UserError */
function oneRelease(directory: string, arch: Architecture): string {
  const has = (path: string) => existsSync(join(path, programArchive(arch)))
  if (!existsSync(directory)) throw new UserError(`the directory ${directory} does not exist`)
  if (has(directory)) return directory
  const found = readdirSync(directory)
    .map((name) => join(directory, name))
    .filter(has)
  if (found.length === 1) return found[0] as string
  throw new UserError(`${directory} has ${found.length} releases of RKE2 for ${arch}`, {
    hint: found.length
      ? `Choose one: ${found.join(' or ')}.`
      : `Put ${programArchive(arch)} and the other files of a release there.`,
  })
}
