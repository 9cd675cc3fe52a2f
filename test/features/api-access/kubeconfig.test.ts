import { test } from '@jest/globals'
import { storedKubeconfig } from '../../decisions/state/stored-kubeconfig.ts'
import { running } from '../../operations/running.ts'

test('a kubeconfig that a node has tampered with is refused, and the advice stores a valid one', async () => {
  const { call, ok, refused } = await running('--servers 1 --agents 0 --balancer none')
  const Value = storedKubeconfig({ server: 'http://other.test' })
  await call('ssm', 'PutParameter', { Name: '/rke2-action/shop/kubeconfig', Value, Overwrite: true })
  await refused('kubeconfig shop -- true', 'kubeconfig-invalid', 'invalid server', 'up shop')
  await ok('up shop')
  await ok('kubeconfig shop -- true')
})
