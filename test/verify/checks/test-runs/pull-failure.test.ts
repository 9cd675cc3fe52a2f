import { expect, test } from '@jest/globals'
import { pullFailure } from '../../../../local-cloud/src/simulated-rke2/kubelet/images.ts'
import { longestPending, withPullCause } from '../../../../src/verify/checks/test-runs/pull-failure.ts'

const IMAGE = 'quay.io/cilium/cilium-cli:v0.19'
const pending = (cause: string, reason = 'ImagePullBackOff') => ({
  phase: 'Pending',
  reason,
  lines: [
    `Back-off pulling image "${IMAGE}": ErrImagePull: failed to pull and unpack image "${IMAGE}": failed to resolve reference "${IMAGE}": ${cause}`,
  ],
})

// containerd's messages.
test.each([
  ['a missing tag', `${IMAGE}: not found`, 30],
  [
    'a missing repository',
    'pull access denied, repository does not exist or may require authorization: server message: insufficient_scope: authorization failed',
    30,
  ],
  [
    'a missing domain',
    'failed to do request: Head "https://quay.io/": dial tcp: lookup quay.io: no such host',
    30,
  ],
  [
    'a slow network',
    'failed to do request: Head "https://quay.io/": dial tcp 10.0.0.1:443: i/o timeout',
    120,
  ],
  ['an overloaded registry', 'unexpected status from HEAD request: 503 Service Unavailable', 120],
])('%s is waited for as long as it may change', (_, cause, seconds) => {
  expect(longestPending(pending(cause))).toBe(seconds)
  expect(withPullCause(pending(cause)).reason).toBe(`ImagePullBackOff: ${cause}`)
})

test('a pod without a failed pull has the time that a large image needs', () => {
  const creating = { phase: 'Pending', reason: 'ContainerCreating', lines: [] }
  expect([longestPending(creating), withPullCause(creating)]).toEqual([300, creating])
})

test('in the lightweight local cloud the reason says that no image can be pulled', () => {
  const pod = { phase: 'Pending', reason: 'ErrImagePull', lines: [pullFailure(IMAGE)] }
  expect(longestPending(pod)).toBe(30)
  expect(withPullCause(pod).reason).toMatch(
    /does not support pulling images from registries.*start the local cloud with --rke2/,
  )
})
