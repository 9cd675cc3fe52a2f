import { ON_CILIUM } from './on-cilium.ts'
import { ON_CONTAINERD } from './on-containerd.ts'
import { ON_RKE2 } from './on-rke2.ts'
import type { Reliance } from './reliance.ts'

/** Every message, command, key and path of RKE2, k3s, containerd and Cilium on which our code relies. */
export const RELIANCES: readonly Reliance[] = [...ON_RKE2, ...ON_CONTAINERD, ...ON_CILIUM]
