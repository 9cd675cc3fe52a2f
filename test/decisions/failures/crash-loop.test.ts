import { expect, test } from '@jest/globals'
import { isNeeded, watchCrashes } from '../../../src/decisions/failures/crash-loop.ts'

const crash = (runs: number, reason: string, more = {}) => ({
  name: 'x',
  id: 'x',
  runs,
  reason,
  isDown: true,
  ...more,
})
const certainAt = (...seen: ReturnType<typeof crash>[]) => {
  const findCertain = watchCrashes()
  return seen.findIndex((one) => findCertain([one]).length)
}
const FLAG = 'Error: unknown flag: --x'

test('the third crash for the same reason is certain, whatever its time and ids', () => {
  const loop = (id: number) =>
    `[FATAL] plugin/loop: Loop (127.0.0.1:${id} -> :53) detected, query "HINFO ${id}"`
  expect(certainAt(crash(1, loop(1)), crash(2, loop(22)), crash(2, loop(22)), crash(3, loop(333)))).toBe(3)
})

test.each([
  ['from before this wait', [crash(9, FLAG), crash(9, FLAG)]],
  ['for another reason', [crash(2, 'panic: nil map'), crash(3, FLAG)]],
  ['of another container', [crash(2, FLAG), crash(3, FLAG, { id: 'y' })]],
  ['without a log', [crash(2, ''), crash(3, '')]],
])('a crash %s is not', (_, seen) => expect(certainAt(...seen)).toBe(-1))

test.each([
  'Error: INSTALLATION FAILED: execution error at (rke2-traefik/templates/validate-install-crd.yaml:40:7): Required CRDs are missing.',
  'Error creating leases: error creating storage factory: context deadline exceeded',
  '"Leaderelection lost"',
  'panic: unable to load configmap based request-header-client-ca-file: dial tcp 10.43.0.1:443: connect: connection refused',
  'configmaps "extension-apiserver-authentication" is forbidden: User "rke2-cloud-controller-manager" cannot get resource',
])('a healthy start may repeat: %s', (reason) => {
  expect(certainAt(...[2, 3, 4, 9].map((runs) => crash(runs, reason)))).toBe(-1)
})

test.each([
  ['kube-scheduler', true, false, true],
  ['rke2-coredns-rke2-coredns', true, false, true],
  ['rke2-coredns-rke2-coredns', false, false, false],
  ['rke2-coredns-rke2-coredns-autoscaler', true, false, false],
  ['rke2-traefik', true, true, true],
  ['helm-install-rke2-ingress-nginx', true, true, true],
  ['rke2-traefik', true, false, false],
  ['rke2-metrics-server', true, true, false],
])(
  '%s, all replicas down: %s, port 80 exposed: %s, fails the step: %s',
  (name, isDown, exposes, expected) => {
    expect(isNeeded(crash(3, FLAG, { name, isDown }), exposes)).toBe(expected)
  },
)
