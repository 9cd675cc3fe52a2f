import { UserError } from '../../../../src/runtime/errors.ts'
import type { Project } from './reliance.ts'
import type { Checkout, Files } from './repositories.ts'

export const RKE2 = 'rancher/rke2'

/** The sources from which a release is built. @param files of its tag in rancher/rke2 @throws UserError if it no longer says so there */
export function pinnedParts(release: string, files: Files): Record<Project, Checkout[]> {
  const pinned = (repository: string, path: string, pattern: RegExp): Checkout => {
    const version = pattern.exec(files.get(path) ?? '')?.[1]
    if (!version)
      throw new UserError(`${path} of RKE2 ${release} does not name the version of ${repository}`, {
        hint: 'Find where it does now, and change bin/build/upstream/sources/pinned-parts.ts.',
      })
    // Go's version of a commit without a tag ends with its time and its hash.
    return { repository, ref: /\d{14}-([0-9a-f]{12})$/.exec(version)?.[1] ?? version }
  }
  const module = (repository: string) =>
    pinned(repository, 'go.mod', new RegExp(`github\\.com/${repository} (v\\S+)`))
  return {
    RKE2: [{ repository: RKE2, ref: release }, module('k3s-io/k3s'), module('k3s-io/helm-controller')],
    containerd: [pinned('k3s-io/containerd', 'Dockerfile', /hardened-containerd:(v\S+?)-build/)],
    Cilium: [pinned('cilium/cilium', 'scripts/build-images', /mirrored-cilium-cilium:(v\S+)/)],
  }
}
