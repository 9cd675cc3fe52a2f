import { execFileSync } from 'node:child_process'
import { expect, test } from '@jest/globals'
import { provisionNodes } from '../../../src/actions/provision-nodes/provision-nodes.ts'
import { names } from '../../../src/decisions/state/names.ts'
import { ensureKubeconfig } from '../../../src/phases/nodes/store-kubeconfig.ts'
import { ensureSecret } from '../../../src/platform/aws/parameters.ts'
import { storedKubeconfig } from '../../decisions/state/stored-kubeconfig.ts'
import { fakeCluster } from '../../simulator/fake-cluster.ts'

function kubeconfigFor(days: number) {
  const request = `req -x509 -newkey ed25519 -nodes -keyout /dev/null -subj /CN=system:admin -days ${days}`
  const certificate = execFileSync('openssl', request.split(' '), { stdio: 'pipe' }).toString()
  return storedKubeconfig({ cert: certificate })
}

test.each([
  [119, 1],
  [121, 0],
])('a stored kubeconfig with %d days left is stored again %d times', async (days, times) => {
  const { context, ran, scripts } = await fakeCluster({ servers: 1, agents: 0, balancer: 'none' })
  await provisionNodes.run(context)
  scripts['publish-kubeconfig'] = () => ({ fresh: true })
  const name = names.kubeconfig('pr-42')
  await ensureSecret(context.aws.ssm, { name, value: kubeconfigFor(days), description: 'Old', tags: {} })
  await ensureKubeconfig(context, (await context.nodes()).servers[0])
  expect(ran(/^publish-kubeconfig/)).toHaveLength(times)
})
