import { dirname } from 'node:path'
import { UserError } from '../../../../../src/runtime/errors.ts'
import { onPath } from '../on-path.ts'
import { inspectBinaries, type KubernetesBinaries, minorOf } from './binaries.ts'
import { cachedVersions, readCached } from './cached-binaries.ts'

export interface Found extends KubernetesBinaries {
  /** Where they were found: a directory, `cache` or `PATH`. */
  source: string
}

/**
 * Finds upstream programs with the minor version of `release` (`v1.35.7+rke2r1`) on this machine: in the directory
 * `named`, in the cache (preferring the exact patch version), or on PATH. Undefined when there are none.
 * @throws UserError when `named` has another version, or the cache is damaged.
 */
export function findBinaries(
  release: string,
  { named, cache }: { named?: string | undefined; cache?: string | undefined } = {},
): Found | undefined {
  const minor = minorOf(release)
  if (named !== undefined) {
    const found = inspectBinaries(named)
    if (minorOf(found.version) !== minor)
      throw new UserError(
        `${named} contains Kubernetes ${found.version}, but a cluster of ${release} needs ${minor}`,
        {
          hint: `Pass a directory with ${minor}, or omit it.`,
        },
      )
    return { ...found, source: named }
  }
  const version = preferredVersion(release, cachedVersions(cache))
  if (version) return { ...readCached(version, cache), source: 'cache' }
  const apiServer = onPath('kube-apiserver')
  if (!apiServer) return undefined
  const found = inspectBinaries(dirname(apiServer))
  return minorOf(found.version) === minor ? { ...found, source: 'PATH' } : undefined
}

/** Selects the version for a release. `versions` are sorted from newest to oldest. */
export function preferredVersion(release: string, versions: readonly string[]): string | undefined {
  const exact = kubernetesOf(release)
  const sameMinor = versions.filter((version) => minorOf(version) === minorOf(release))
  return sameMinor.find((version) => version === exact) ?? sameMinor[0]
}

/** The Kubernetes version in an RKE2 release: v1.35.7 of v1.35.7+rke2r1, and of its candidate v1.35.7-rc1+rke2r1. */
export const kubernetesOf = (release: string): string => release.replace(/(-rc\d+)?\+.*$/, '')
