import { expect, test } from '@jest/globals'
import { describeKept } from '../../../src/features/local/keep-cluster.ts'

const typed = (args) => `rke2-action ${args}`
const kept = {
  name: 'demo',
  failed: false,
  kubeconfig: '/tmp/x/kubeconfig',
  environment: '/tmp/x/environment',
  kubectl: '/usr/bin/kubectl',
  rke2: 'simulated',
}

test('a kept cluster says what it lacks, and the command that gives it', () => {
  const text = describeKept(kept, typed)
  expect(text).toMatch(/^ {2}export KUBECONFIG=\/tmp\/x\/kubeconfig\n {2}\/usr\/bin\/kubectl get nodes/m)
  expect(text).toMatch(
    /kubectl create, helm install, Services and volumes, run:\n\n {2}rke2-action local --keep --rke2$/m,
  )
  expect(text).not.toContain('create deployment')
})

test('one with real containers lacks nothing', () => {
  const text = describeKept({ ...kept, rke2: 'real' }, typed)
  expect(text).toContain('/usr/bin/kubectl create deployment web')
  expect(text).not.toContain('--rke2')
})

test('one that failed before it had an API says how to get its logs', () => {
  const text = describeKept({ ...kept, failed: true, kubeconfig: undefined }, typed)
  expect(text).toMatch(/^demo failed, and is kept/m)
  expect(text).toMatch(/^ {2}source \/tmp\/x\/environment\n {2}rke2-action logs demo$/m)
  expect(text).not.toContain('kubectl get')
})
