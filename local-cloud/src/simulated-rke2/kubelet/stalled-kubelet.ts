/**
 * A new kubelet asks its API server for the Node before it starts a pod. An API server without etcd accepts that request and does not answer, which
 * times out twice after 60 s (as observed on v1.35.0+rke2r1).
 */
export const STALL_SECONDS = 120

/** What RKE2 has left behind when it removed the former etcd. */
export interface Stall {
  /** Milliseconds since the epoch. */
  readonly untilMs: number
  /** Whether the former API server still runs. RKE2 removes it only once the new etcd runs (rancher/rke2, pkg/executor/staticpod/spw.go). */
  readonly apiServerRuns: () => boolean
}

/** Whether the kubelet still waits, and so starts no static pod. */
export const isStalled = (stall: Stall | undefined, nowMs: number): boolean =>
  stall !== undefined && nowMs < stall.untilMs && stall.apiServerRuns()
