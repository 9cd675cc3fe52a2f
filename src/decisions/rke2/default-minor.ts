/**
 * New clusters get the latest patch of this minor version, unless `rke2-version` is set. It does not follow `stable`, because a new minor
 * brings a new containerd, etcd and Cilium. CONTRIBUTING.md says what to check before raising it.
 */
export const DEFAULT_MINOR = 'v1.37'
