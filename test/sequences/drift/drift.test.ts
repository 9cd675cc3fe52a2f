import { expect, test } from '@jest/globals'
import { checkDrift } from './check-drift.ts'

const PARAMETER = 'delete parameter /rke2-action'

// A sample, with the exit code of each command. `npm run bench -- drift` has all cases.
test.each([
  ['protected edge', `${PARAMETER}/shop/token`, 'down', [0, 1, 1, 0]],
  ['cloud', `${PARAMETER}/shop/token`, 'up', [0, 0]],
  ['edge', `${PARAMETER}/shop/agent-token`, 'up', [0, 0]],
  ['edge', `${PARAMETER}/shop/kubeconfig`, 'up', [0, 0]],
  ['cloud', `${PARAMETER}/settings.shop/1`, 'up', [0, 0]],
  ['cloud', 'delete role rke2-shop-euwest1-a', 'up', [0, 0]],
  ['edge', 'delete role rke2-shop-eu-west-1', 'up', [0, 0]],
  ['cloud', 'delete load-balancer 1', 'up', [0, 0]],
  ['cloud', 'lock instance shop-server-2', 'down', [0, 1, 1, 1]],
  ['cloud', 'lock load-balancer 1', 'down', [0, 1, 1, 1]],
  ['cloud', 'protect target-group 2', 'down', [0, 1, 1, 0]],
  ['cloud', 'protect target-group 2', 'up', [0, 0]],
  ['cloud', 'postpone a stopped server', 'time', expect.not.arrayContaining([1])],
  ['cloud', 'postpone everything', 'time', expect.not.arrayContaining([1])],
  ['cloud', 'delete the key of backups', 'restore', [0, 0, 0]],
  ['cloud', 'delete the kubeconfig, with stopped servers', 'failure', [1]],
  ['edge', 'nothing', 'jobs', [1, 0, 0]],
  ['datacenter', 'delete hybrid-node server-0', 'others', Array(12).fill(expect.any(Number))],
  ['datacenter', 'nothing', 'others', Array(11).fill(expect.any(Number))],
])('a %s cluster, %s, then %s', async (cluster, drift, command, exitCodes) => {
  const { text, ...outcome } = await checkDrift({ cluster, drift, command })
  expect(outcome.violations.length ? text : '').toBe('')
  expect(outcome).toEqual({ violations: [], exitCodes })
})
