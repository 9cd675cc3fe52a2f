import { describe } from '@jest/globals'
import { findKubernetes, NOT_RUN } from './upstream-kubernetes.ts'

/** Declares tests that need upstream's control plane. Without it they are skipped, under a name that says why. */
export const describeUpstream = (name: string, tests: () => void): void =>
  findKubernetes() ? describe(name, tests) : describe.skip(NOT_RUN, tests)
