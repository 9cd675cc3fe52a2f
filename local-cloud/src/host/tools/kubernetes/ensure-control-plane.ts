import { UserError } from '../../../../../src/runtime/errors.ts'
import { inspectBinaries, minorOf } from './binaries.ts'
import type { ControlPlaneChoice } from './control-plane-choice.ts'
import { downloadBinaries } from './download-binaries.ts'
import { type Found, findBinaries, kubernetesOf } from './find-binaries.ts'

/** The control plane for all servers. */
export interface ControlPlaneSetup {
  controlPlane: ControlPlaneChoice
  /** Directories with the upstream programs, by minor version such as `v1.35`. */
  kubernetes: Record<string, string>
  /** Which control plane runs, and how to switch to the other one. */
  description: string
}

export interface ControlPlaneOptions {
  choice: ControlPlaneChoice
  /** Directory with the upstream programs. Default: the cache, then PATH. */
  named?: string | undefined
  /** Available RKE2 releases, starting with the default version of a cluster. */
  releases: readonly [string, ...string[]]
  cache?: string
  server?: string
}

/**
 * Finds the upstream programs, and downloads them if `upstream` was requested and they are missing. Never builds them, which takes minutes.
 * @throws UserError when `upstream` was requested and is not available. With `auto` it falls back to the light engine and logs the reason.
 */
export async function ensureControlPlane(
  options: ControlPlaneOptions,
  log: (line: string) => void,
): Promise<ControlPlaneSetup> {
  const { choice, releases } = options
  if (choice === 'light') return light(choice)
  try {
    const kubernetes: Record<string, string> = {}
    const release = servedRelease(options)
    const main = await findOrDownload({ ...options, releases: [release] }, log)
    for (const release of releases.slice(1)) {
      const other = options.named === undefined ? findBinaries(release, options) : undefined
      if (other) kubernetes[minorOf(release)] = other.directory
    }
    if (!main) return { ...light(choice), kubernetes }
    kubernetes[minorOf(main.version)] = main.directory
    const only = release === releases[0] ? '' : `, for clusters with rke2-version: ${minorOf(release)} only`
    const description = `upstream Kubernetes ${main.version} (${main.source})${only}; for the light engine: --control-plane light`
    return { controlPlane: choice, kubernetes, description }
  } catch (error) {
    if (choice === 'upstream' || options.named !== undefined || !(error instanceof UserError)) throw error
    log(`no upstream control plane: ${error.message}`)
    return light('light')
  }
}

/** The release that gets the named programs: the newest one of their minor. Else that of new clusters. */
function servedRelease({ named, releases }: ControlPlaneOptions): string {
  const minor = named === undefined ? undefined : minorOf(inspectBinaries(named).version)
  return releases.find((release) => minorOf(release) === minor) ?? releases[0]
}

const light = (controlPlane: ControlPlaneChoice): ControlPlaneSetup => ({
  controlPlane,
  kubernetes: {},
  description: 'the light engine; --control-plane upstream downloads and uses upstream Kubernetes',
})

async function findOrDownload(
  { choice, named, releases: [release], cache, server }: ControlPlaneOptions,
  log: (line: string) => void,
): Promise<Found | undefined> {
  const found = findBinaries(release, { named, cache })
  if (found || choice !== 'upstream') return found
  const version = kubernetesOf(release)
  log(`upstream Kubernetes ${version} is neither in the cache nor on PATH: downloading it once, 0.3 GB`)
  const fetched = await downloadBinaries(version, log, {
    ...(cache === undefined ? {} : { cache }),
    ...(server === undefined ? {} : { server }),
  })
  return { ...fetched, source: 'release server' }
}
