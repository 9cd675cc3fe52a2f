/** What a node reports before an upgrade, in bytes. */
export interface Space {
  /** The size of the image archives of the running release. The size for the next release is similar, but unknown before the download. */
  readonly release: number
  /** The disk with containerd's images comes first, then the disk for downloads if that is a different one. */
  readonly disks: readonly { readonly path: string; readonly free: number; readonly size: number }[]
}

/**
 * Covers the archives, their layers in containerd, and the unpacked layers. A node had 2.4 GB with a release of 0.3 GB, and 4.6 GB with one
 * of 0.64 GB, so each further GB of a release takes 6.5.
 */
const RELEASES_IN_CONTAINERD = 7
/** Below this share the kubelet evicts pods (RKE2's eviction-hard). */
const RESERVE = 0.05

const gigabytes = (bytes: number) => `${(bytes / 1e9).toFixed(1)} GB`

/** A line for each disk that has no room for a second release. */
export const spaceFaults = ({ release, disks }: Space): string[] =>
  disks.flatMap(({ path, free, size }, at) => {
    const needed = at ? release : RELEASES_IN_CONTAINERD * release + RESERVE * size
    return free < needed
      ? `${path} has ${gigabytes(free)} free, but the new release needs about ${gigabytes(needed)}`
      : []
  })
