import { expect, test } from '@jest/globals'
import { pullFailure } from '../../../../../local-cloud/src/simulated-rke2/kubelet/images.ts'
import { longestFailing } from '../../../../../src/actions/verify-ha/checks/test-runs/pull-failure.ts'

const image = 'quay.io/cilium/cilium-cli:v0.19'

// containerd's messages.
test.each([
  ['a missing tag', `${image}: not found`, [30, 30]],
  [
    'a missing repository',
    'pull access denied, repository does not exist or may require authorization',
    [30, 30],
  ],
  ['a missing domain', 'Head "https://quay.io/": dial tcp: lookup quay.io: no such host', [30, 30]],
  ['the same through the local cloud', 'Head "https://quay.io/": getaddrinfo ENOTFOUND quay.io', [30, 30]],
  ['the simulated RKE2', pullFailure(image), [30, 30]],
  ['a slow network', 'Head "https://quay.io/": dial tcp 10.0.0.1:443: i/o timeout', [75, 240]],
  ['an overloaded registry', 'unexpected status from HEAD request: 503 Service Unavailable', [75, 240]],
])('%s is waited for as long as it may change', (_, cause, seconds) => {
  expect([false, true].map((isUnderWay) => longestFailing({ image, cause }, isUnderWay))).toEqual(seconds)
})
