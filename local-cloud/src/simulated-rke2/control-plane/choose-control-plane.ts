import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import * as z from 'zod'
import { FatalError } from '../log.ts'
import { paths } from '../paths.ts'

/** The control plane of a server: our light engine, or the upstream programs in a directory. */
export type ChosenControlPlane = { kind: 'light' } | { kind: 'upstream'; programs: string }

const settings = z.object({ controlPlane: z.enum(['auto', 'light', 'upstream']).default('light') })

/**
 * Chooses by the machine's settings and available programs. `programs` is the directory with upstream programs of the right minor version, if any.
 * @throws FatalError when `upstream` was requested and is not available
 */
export function chooseControlPlane(
  choice: 'auto' | 'light' | 'upstream',
  version: string,
  programs: string | undefined,
): ChosenControlPlane {
  if (choice === 'light') return { kind: 'light' }
  if (programs !== undefined) return { kind: 'upstream', programs }
  if (choice === 'auto') return { kind: 'light' }
  throw new FatalError(
    `Error: the local cloud has no upstream Kubernetes for ${version}: build it with its command build-kubernetes --version ${version.replace(/\+.*/, '')}, or start it with --control-plane light`,
  )
}

/**
 * Reads the machine's settings and looks for the upstream programs. An existing cluster keeps its control plane in an upgrade, and upstream's stays at
 * the newest minor that is available.
 * @param running the control plane of the cluster, if there is one
 * @throws FatalError
 */
export function readControlPlane(
  version: string,
  running?: string,
  given: string = paths.localCloud,
): ChosenControlPlane {
  const file = join(given, 'settings.json')
  const { controlPlane } = settings.parse(existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : {})
  const minor = version.split('.').slice(0, 2).join('.')
  const programs = join(given, 'kubernetes', minor)
  if (existsSync(programs) && !(controlPlane === 'auto' && running === 'light'))
    return chooseControlPlane(controlPlane, version, programs)
  const former = running === 'upstream' ? newestPrograms(join(given, 'kubernetes')) : undefined
  return chooseControlPlane(controlPlane, version, former)
}

function newestPrograms(directory: string): string | undefined {
  const minors = existsSync(directory) ? readdirSync(directory) : []
  const newest = minors.toSorted((a, b) => a.localeCompare(b, 'en', { numeric: true })).at(-1)
  return newest && join(directory, newest)
}
